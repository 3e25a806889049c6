package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.trust.Caller;
import dev.tasuki.attempt.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Optional;

/**
 * Sees whether a run was set back to an earlier point: what it did after that is not in its history
 * any more, so that nobody may change anything for it before that has been looked after.
 *
 * @param restoredAt when Temporal's database was last restored from a backup
 */
record ResetCheck(Optional<Instant> restoredAt) {
  /**
   * The one word for the set-back that nobody has looked after yet; empty if the call may act.
   *
   * @param runId that the run has in Temporal now
   */
  Optional<String> openFor(ActionCall call, String runId) {
    Lineage lineage = call.lineage();
    StringBuilder word = new StringBuilder();
    if (lineage.setBack(call.run().firstRunId(), runId)) {
      word.append("reset, now ").append(lineage.comparedTo(runId));
    }
    restoredAt
        .filter(at -> lineage.since().isBefore(at))
        .ifPresent(at -> word.append(word.isEmpty() ? "" : "; ").append("restored at ").append(at));
    return word.isEmpty() || call.cleared().contains(word.toString())
        ? Optional.empty()
        : Optional.of(word.toString());
  }

  void refuseIfOpen(String action, ActionCall call, ActivityTask task) {
    Optional<String> open = openFor(call, task.caller().map(Caller::runId).orElse(""));
    if (open.isPresent()) {
      throw FailureMapper.reset(open.get(), Text.of("call.reset", action));
    }
  }
}
