package dev.tasuki.e2e.night;

import static dev.tasuki.e2e.night.ServerInternals.call;
import static dev.tasuki.e2e.night.ServerInternals.field;
import static java.util.Objects.requireNonNull;

import io.temporal.api.command.v1.Command;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskFailedRequest;
import io.temporal.internal.testservice.TestWorkflowService;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;

/**
 * If a timer fires during the workflow task that cancels it, Temporal's test server refuses the
 * task and never sends another (temporalio/sdk-java#3088). Here such a task fails first, so its
 * completion counts as expired and the worker gets a new task, with the timer fired.
 */
record FiredTimers(TestWorkflowService service) {
  void complete(RespondWorkflowTaskCompletedRequest done, Runnable completion) {
    List<String> cancelled =
        done.getCommandsList().stream()
            .filter(Command::hasCancelTimerCommandAttributes)
            .map(command -> command.getCancelTimerCommandAttributes().getTimerId())
            .toList();
    if (cancelled.isEmpty()) {
      completion.run();
      return;
    }
    Object token = ServerInternals.taskToken(done.getTaskToken());
    Object run = requireNonNull(call(service, "getMutableState", field(token, "executionId")));
    Runnable checked =
        () -> {
          boolean current =
              (long) field(run, "nextEventId") == (int) field(token, "historySize") + 1L;
          if (current && !((Map<?, ?>) field(run, "timers")).keySet().containsAll(cancelled)) {
            var _ =
                call(
                    run, "failWorkflowTask", RespondWorkflowTaskFailedRequest.getDefaultInstance());
          }
          completion.run();
        };
    // In the server's own order. No timer fires between the check and the completion.
    whileLocked(service, () -> whileLocked(run, checked));
  }

  private static void whileLocked(Object owner, Runnable action) {
    Lock lock = (Lock) field(owner, "lock");
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }
}
