package dev.tasuki.runs.signed;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A gate that one person passed alone; another person reviews it.
 *
 * @param workflowId of the run
 * @param firstRunId run id of its first execution
 * @param runbook that it runs
 * @param gate path of the step or group
 * @param ask the approval request that was open
 * @param person who did
 * @param reason as that person gave it
 * @param review group with {@code @} that reviews it
 * @param within of a gate that nobody passed, since it contains first: when responders are paged
 *     again
 * @param behind groups that are paged then too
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

  /** One that a person passed alone; its review is called to mind each day. */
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
