package dev.tasuki.starter.run;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out why a workflow does not go on although a worker takes its tasks. The worker's failure
 * is in the history: Temporal records the first of a series, and counts the rest as attempts.
 */
record FailedTasks(WorkflowClient client) {
  /** A task may fail once or twice for no lasting reason, such as a busy machine. */
  private static final int LASTING = 3;

  /** Whether its present task is a repeat; this needs no history. */
  static boolean repeats(WorkflowExecutionDescription workflow) {
    return attempt(workflow) > 1;
  }

  private static int attempt(WorkflowExecutionDescription workflow) {
    return workflow.getRawDescription().getPendingWorkflowTask().getAttempt();
  }

  /** Empty if a task was completed since the last one that a worker failed. */
  Optional<RunbookException> cause(WorkflowExecutionDescription workflow) {
    return lastEnded(workflow)
        .filter(event ->
            event.getWorkflowTaskFailedEventAttributes().getFailure().hasApplicationFailureInfo())
        .flatMap(event -> cause(event, attempt(workflow) >= LASTING));
  }

  private Optional<HistoryEvent> lastEnded(WorkflowExecutionDescription workflow) {
    String id = workflow.getExecution().getWorkflowId();
    try (Stream<HistoryEvent> events = client.streamHistory(id)) {
      return events
          .filter(event ->
              event.hasWorkflowTaskFailedEventAttributes()
                  || event.hasWorkflowTaskCompletedEventAttributes())
          .reduce((_, later) -> later);
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, id);
    }
  }

  private Optional<RunbookException> cause(HistoryEvent event, boolean lasting) {
    Instant since = Instant.ofEpochSecond(event.getEventTime().getSeconds());
    RuntimeException failure;
    try {
      failure =
          client
              .getOptions()
              .getDataConverter()
              .failureToException(event.getWorkflowTaskFailedEventAttributes().getFailure());
    } catch (RunbookException unreadable) {
      // The worker wrote it with a history key that this starter lacks.
      return Optional.of(unreadable);
    }
    return TemporalFailures.reported(failure)
        .map(known -> stalled(known.error(), since, CauseText.message(known)))
        .or(() ->
            Optional.of(stalled(RunbookError.TASK_FAILS, since, TemporalFailures.text(failure)))
                .filter(_ -> lasting));
  }

  private static RunbookException stalled(RunbookError error, Instant since, Text cause) {
    return new RunbookException(error, Text.of("run.stalled", since, cause));
  }
}
