package dev.tasuki.activities.trust;

import dev.tasuki.activities.handler.Proven;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.message.Text;

/** Authorizes a call before its handler runs. Implementations are thread-safe. */
public interface Credentials {
  /**
   * Checks that the call comes from a run with a signed start. Every call needs this.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code RUN_UNPROVEN}, {@code
   *     SIGNATURE_REFUSED}; {@code TEMPORAL_UNREACHABLE} when it cannot be found out
   */
  Proven checkRun(ActionCall call, Caller caller);

  /**
   * Like {@link #checkRun}, but also checks the step and the approval of a change.
   *
   * @param facts the call's contract facts, from the worker's own catalogue
   * @throws dev.tasuki.values.error.RunbookException besides {@code APPROVAL_UNPROVEN}, {@code
   *     NOT_ALLOWED}
   */
  Proven checkChange(ActionCall call, ContractFacts facts, Caller caller);

  /**
   * Checks that this worker's contract is compatible with the one that the run has pinned.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code CONTRACT_UNMET}
   */
  default void checkContract(
      ActionCall call, ActionContract<?, ?> contract, ContractUse use, Caller caller) {}

  /**
   * Checks a call that belongs to a one-off run against {@code policy.one-off}, in every phase.
   *
   * @throws RunbookException {@code NOT_ALLOWED}, {@code RUN_UNPROVEN}
   */
  default void checkOneOff(ActionCall call, String action, Caller caller) {}

  /**
   * Finds the text of a script or a probe in the run's definition, by its digest.
   *
   * @throws RunbookException {@code RUN_UNPROVEN}
   */
  default String code(ActionCall call, String digest, Caller caller) {
    throw SignedStarts.unproven(Text.of("call.other-input", "script", call.step()));
  }

  /** As {@link #checkRun}, for a call that must also be a step of the run's definition. */
  default Proven checkStep(ActionCall call, ContractFacts facts, Caller caller) {
    return checkRun(call, caller);
  }

  /**
   * Checks that the run may access the cluster or account of the call's target.
   *
   * @throws dev.tasuki.values.error.RunbookException as {@link ReachableTargets#check}
   */
  default void checkTarget(ActionCall call, TargetKind kind, boolean changes, Caller caller) {}

  /** The namespace's failover version when the run, or the one at its root, began. */
  default long failoverVersion(Caller caller) {
    return 0;
  }

  /** Throws if the standing approval of a change has been revoked since {@link #checkChange}. */
  default void checkBeforeSending(ActionCall call) {}
}
