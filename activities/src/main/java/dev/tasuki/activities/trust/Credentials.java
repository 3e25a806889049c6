package dev.tasuki.activities.trust;

import dev.tasuki.attempt.ActionCall;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.trust.Proven;

/** What a call has to show before a handler does anything for it. Thread-safe. */
public interface Credentials {
  /**
   * For everything that a handler does.
   *
   * @throws dev.tasuki.problem.RunbookException {@code RUN_UNPROVEN}, {@code SIGNATURE_REFUSED};
   *     {@code TEMPORAL_UNREACHABLE} when it cannot be found out
   */
  Proven checkRun(ActionCall call, Caller caller);

  /**
   * For what may change something, as {@link #checkRun}, and more.
   *
   * @param facts of this call, by the worker's own catalogue
   * @throws dev.tasuki.problem.RunbookException besides {@code APPROVAL_UNPROVEN}, {@code
   *     NOT_ALLOWED}
   */
  Proven checkChange(ActionCall call, ContractFacts facts, Caller caller);

  /**
   * Checks that this worker's contract is compatible with the one that the run has pinned.
   *
   * @throws dev.tasuki.problem.RunbookException {@code CONTRACT_UNMET}
   */
  default void checkContract(
      ActionCall call, ActionContract<?, ?> contract, ContractUse use, Caller caller) {}

  /** As {@link #checkRun}, for a call that must also be a step of the run's definition. */
  default Proven checkStep(ActionCall call, ContractFacts facts, Caller caller) {
    return checkRun(call, caller);
  }

  /**
   * Besides: whether the run may go to the cluster or the account of the call's target.
   *
   * @throws dev.tasuki.problem.RunbookException as {@link ReachableTargets#check}
   */
  default void checkTarget(ActionCall call, TargetKind kind, boolean changes, Caller caller) {}
}
