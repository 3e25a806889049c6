package dev.tasuki.workflows.run;

import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;

/**
 * Keeps the commands of one workflow task below Temporal's limit of 2 MiB. It counts activity calls
 * and child starts, each at most 64 KiB ({@code ClaimCheck}), and defers the excess to the next
 * task. Unlike JSON sizes, a count is the same in every replay.
 */
final class WorkflowTaskBudget {
  /** With all around them 1.7 MiB at most. */
  static final int OF_A_TASK = 25;

  private static final TimerOptions FULL =
      TimerOptions.newBuilder().setSummary("the rest is sent in the next task").build();

  private long task;
  private int sent;

  /** Before each call and child, which weighs as much as so many; may wait for the next task. */
  void send(int weight) {
    if (task != Workflow.getInfo().getHistoryLength()) {
      begin();
    } else if (sent + weight > OF_A_TASK) {
      var _ = Workflow.newTimer(Duration.ofMillis(1), FULL).get();
      begin();
    }
    sent += weight;
  }

  private void begin() {
    task = Workflow.getInfo().getHistoryLength();
    sent = 0;
  }
}
