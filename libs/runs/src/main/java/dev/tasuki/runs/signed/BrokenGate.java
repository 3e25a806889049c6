package dev.tasuki.runs.signed;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A gate that was passed by break-glass or as a containment, which another user must review.
 *
 * @param workflowId the id of the run
 * @param firstRunId the run id of its first execution
 * @param runbook the run's runbook
 * @param gate the path of the step or group
 * @param ask the text of the approval request
 * @param person who passed the gate
 * @param reason the reason that they gave
 * @param review the reviewing group, with {@code @}
 * @param within for a containment, the time after which reviewers are paged again
 * @param behind the escalation groups that are then paged too
 */
public record BrokenGate(
    String workflowId,
    String firstRunId,
    String runbook,
    String gate,
    String ask,
    String person,
    String reason,
    String review,
    Instant at,
    Optional<Duration> within,
    List<String> behind) {
  public BrokenGate {
    behind = List.copyOf(behind);
  }

  /** A gate passed by break-glass. Reviewers are reminded daily. */
  public BrokenGate(
      String workflowId,
      String firstRunId,
      String runbook,
      String gate,
      String ask,
      String person,
      String reason,
      String review,
      Instant at) {
    this(
        workflowId,
        firstRunId,
        runbook,
        gate,
        ask,
        person,
        reason,
        review,
        at,
        Optional.empty(),
        List.of());
  }
}
