package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.activities.trust.Credentials;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** Turns a change away if its run was set back, or if a pause, a freeze or a failover stops it. */
record ChangeAdmission(
    Credentials credentials, Switches switches, ResetCheck resets, FailureMapper failures) {

  /**
   * Throws an {@code ApplicationFailure} if the call may not proceed.
   *
   * @return whether the call belongs to a change whose run was open at a failover
   */
  boolean check(
      ActionHandler<?, ?> handler,
      ActionPhase phase,
      ActivityTask task,
      Switches.Change change,
      boolean changes) {
    ActionCall call = change.call();
    boolean examinesReset = phase == ActionPhase.PROBE && call.group() == ActionCall.ANY_GROUP;
    if (!changes && phase != ActionPhase.RESET_CHECK && !examinesReset) {
      return false;
    }
    String action = handler.contract().name();
    FailureMapper.Progress unsent =
        new FailureMapper.Progress(phase.activityOf(action), changes, false);
    Optional<Long> failover;
    boolean waitsForOldSide = false;
    try {
      failover = failoverSinceStart(task);
      // A probe proves nothing while the old side may still act, so the pause comes first.
      waitsForOldSide = changes && failover.isPresent();
      if (waitsForOldSide) {
        switches.check(change);
      }
    } catch (RuntimeException e) {
      boolean startsExecution = handler instanceof DetachedHandler && phase == ActionPhase.ACT;
      throw failures.map(startsExecution ? mayHaveStarted(e) : e, unsent);
    }
    if (!examinesReset) {
      resets.refuseIfOpen(action, call, task, failover);
    }
    if (changes && !waitsForOldSide) {
      try {
        switches.check(change);
      } catch (RuntimeException e) {
        throw failures.map(e, unsent);
      }
    }
    return failover.isPresent();
  }

  private Optional<Long> failoverSinceStart(ActivityTask task) {
    Replication now = switches.replication();
    return now.global()
            && now.hasFailedOverSince(credentials.failoverVersion(CallVerifier.caller(task)))
        ? Optional.of(now.version())
        : Optional.empty();
  }

  /**
   * The old side may have started this reservation. After a plain refusal the run would release it
   * with its result; now it follows the reservation first.
   */
  private static RunbookException mayHaveStarted(RuntimeException refusal) {
    return new RunbookException(
        RunbookError.OUTCOME_UNKNOWN, Text.of("failover.may-have-started"), refusal);
  }
}
