package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.trust.Caller;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Optional;

/**
 * Detects that a run was reset, restored from a backup or failed over. Its history then lacks what
 * it did after that point, so its changes are refused until a probe or a responder clears the
 * reset.
 *
 * @param restoredAt when Temporal's database was last restored from a backup
 */
record ResetCheck(Optional<Instant> restoredAt) {
  /**
   * Returns the identifier of a reset that is not cleared yet; empty if the call may proceed.
   *
   * @param runId the run's current run id in Temporal
   * @param failover the version of the latest failover since the run began
   */
  Optional<String> openFor(ActionCall call, String runId, Optional<Long> failover) {
    Lineage lineage = call.lineage();
    StringBuilder word = new StringBuilder();
    if (lineage.setBack(call.run().firstRunId(), runId)) {
      word.append("reset, now ").append(lineage.comparedTo(runId));
    }
    restoredAt
        .filter(at -> lineage.since().isBefore(at))
        .ifPresent(at -> word.append(word.isEmpty() ? "" : "; ").append("restored at ").append(at));
    failover.ifPresent(it -> word.append(word.isEmpty() ? "" : "; ").append(Failover.name(it)));
    return word.isEmpty() || call.cleared().contains(word.toString())
        ? Optional.empty()
        : Optional.of(word.toString());
  }

  void refuseIfOpen(String action, ActionCall call, ActivityTask task, Optional<Long> failover) {
    Optional<String> open = openFor(call, task.caller().map(Caller::runId).orElse(""), failover);
    if (open.isPresent()) {
      throw FailureMapper.reset(open.get(), Text.of("call.reset", action));
    }
  }
}
