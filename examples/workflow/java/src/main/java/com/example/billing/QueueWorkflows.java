package com.example.billing;

import io.temporal.activity.ActivityCancellationType;
import io.temporal.activity.ActivityOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;

/** Moves the messages of a queue aside, and back. */
public final class QueueWorkflows implements DrainQueue, RefillQueue {

  // An abort cancels the workflow, which must not end while an activity still moves messages.
  private final Queues queues =
      Workflow.newActivityStub(
          Queues.class,
          ActivityOptions.newBuilder()
              .setStartToCloseTimeout(Duration.ofMinutes(1))
              .setCancellationType(ActivityCancellationType.WAIT_CANCELLATION_COMPLETED)
              .build());

  @Override
  public Output drain(DrainQueue.Input input) {
    while (queues.isBusy(input.queue())) {
      Workflow.sleep(Duration.ofSeconds(3));
    }
    String batch = Workflow.randomUUID().toString();
    return new Output(queues.park(input.queue(), batch), batch);
  }

  @Override
  public void refill(RefillQueue.Input input) {
    queues.restore(input.queue(), input.batch());
  }
}
