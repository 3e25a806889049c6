package dev.tasuki.starter.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.RunOperations;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.common.converter.DataConverter;
import io.temporal.payload.context.WorkflowSerializationContext;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets the view of a run from a worker, from its result or from its history. */
record ViewQueries(
    TemporalRuns runs, WorkflowClient client, ClosedRuns closed, FailedTasks failedTasks) {
  private static final Logger LOG = LoggerFactory.getLogger(ViewQueries.class);

  RunView of(String id, WorkflowExecutionDescription run, Optional<ItemSelection> items) {
    return switch (run.getStatus()) {
      case WORKFLOW_EXECUTION_STATUS_TERMINATED, WORKFLOW_EXECUTION_STATUS_TIMED_OUT ->
          closed.view(run, items.orElse(ItemSelection.SAMPLES));
      case WORKFLOW_EXECUTION_STATUS_COMPLETED,
          WORKFLOW_EXECUTION_STATUS_FAILED,
          WORKFLOW_EXECUTION_STATUS_CANCELED ->
          ofEnded(id, run, items);
      default -> ofOpen(id, run, items);
    };
  }

  /** A worker is asked first, because it may still have the run in its cache. */
  private RunView ofEnded(
      String id, WorkflowExecutionDescription run, Optional<ItemSelection> items) {
    Optional<RunView> kept =
        items.filter(ItemSelection.SAMPLES::equals).flatMap(_ -> closed.lastView(run));
    if (kept.isPresent()) {
      return kept.get();
    }
    Optional<RunView> answer;
    try {
      answer = ask(id, items);
    } catch (RunbookException unanswered) {
      LOG.debug("no worker shows {}, so its history is replayed here", id, unanswered);
      return closed.view(run, items.orElse(ItemSelection.SAMPLES));
    }
    RunView last = answer.orElseThrow(() -> noSuchItem(items));
    // What an interrupted run leaves uncertain may be in any of its items.
    return last.state().ended() || last.leftOut().isEmpty()
        ? closed.ended(run, last)
        : closed.view(run, items.orElse(ItemSelection.SAMPLES));
  }

  private RunView ofOpen(
      String id, WorkflowExecutionDescription run, Optional<ItemSelection> items) {
    Optional<RunbookException> stalled =
        FailedTasks.repeats(run) ? failedTasks.cause(run) : Optional.empty();
    if (stalled.isPresent()) {
      throw stalled.get();
    }
    try {
      return LiveProgress.in(
          ask(id, items).orElseThrow(() -> noSuchItem(items)),
          run.getRawDescription().getPendingActivitiesList(),
          data(id));
    } catch (RunbookException e) {
      throw runs.causeOf(e, id).orElse(e);
    }
  }

  private Optional<RunView> ask(String id, Optional<ItemSelection> items) {
    Text unanswered = Text.of("no-worker.run");
    if (items.isPresent()) {
      try {
        return Optional.ofNullable(
            client
                .newUntypedWorkflowStub(id)
                .query(RunOperations.FOLDED_VIEW, RunView.class, items.get()));
      } catch (RuntimeException e) {
        throw TemporalFailures.ofWorker(e, id, unanswered);
      }
    }
    return Optional.of(runs.query(id, RunOperations.VIEW, RunView.class, unanswered));
  }

  private static RunbookException noSuchItem(Optional<ItemSelection> items) {
    return new RunbookException(
        RunbookError.USAGE_WRONG,
        Text.of("items.no-such-item", Bounded.line(items.orElseThrow().item(), 100)));
  }

  /** Decodes the payloads of this run. */
  private DataConverter data(String id) {
    return client
        .getOptions()
        .getDataConverter()
        .withContext(new WorkflowSerializationContext(client.getOptions().getNamespace(), id));
  }
}
