package dev.tasuki.starter.run;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.namespace.replay.RunReplay;
import dev.tasuki.workflows.run.RunOutcome;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.enums.v1.HistoryEventFilterType;
import io.temporal.api.failure.v1.ApplicationFailureInfo;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.WorkflowExecutionTerminatedEventAttributes;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.common.interceptors.WorkerInterceptor;
import io.temporal.payload.context.WorkflowSerializationContext;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows a run that Temporal has closed, without a worker. */
public final class ClosedRuns {
  private static final Logger LOG = LoggerFactory.getLogger(ClosedRuns.class);

  private final WorkflowClient client;
  private final RunReplay replay;
  private final JournaledAttempts journal;

  /**
   * For the runs that this client can read.
   *
   * @param interceptors those of the workers
   */
  public ClosedRuns(
      WorkflowClient client, JournaledAttempts journal, WorkerInterceptor... interceptors) {
    this.client = client;
    this.replay = new RunReplay(client, interceptors);
    this.journal = journal;
  }

  /**
   * From its history.
   *
   * @throws RunbookException {@code PAYLOAD_UNREACHABLE}, {@code TEMPORAL_UNREACHABLE}, {@code
   *     INTERNAL_ERROR} where the history does not replay
   */
  RunView view(WorkflowExecutionDescription run, ItemSelection items) {
    ListedRun listed = new ListedRun(run);
    try {
      return ended(
          run,
          replay.lastView(client.fetchHistory(listed.id(), run.getExecution().getRunId()), items));
    } catch (RuntimeException e) {
      throw TemporalFailures.reported(e)
          .orElseGet(() ->
              e instanceof RunbookException || TemporalFailures.status(e).isPresent()
                  ? TemporalFailures.ofServer(e, listed.id())
                  : new RunbookException(
                      RunbookError.INTERNAL_ERROR,
                      Text.of(
                          "closed-run.no-replay", listed.state(), Bounded.line(listed.id(), 200)),
                      e));
    }
  }

  /** The folded view that a run with a long loop leaves in its result. */
  Optional<RunView> lastView(WorkflowExecutionDescription run) {
    return inResult(run, RunOutcome::lastView);
  }

  <T> Optional<T> inResult(WorkflowExecutionMetadata run, Function<RunOutcome, Optional<T>> part) {
    String id = run.getExecution().getWorkflowId();
    try {
      HistoryEvent end = closing(run);
      Payloads result =
          end.hasWorkflowExecutionFailedEventAttributes()
              ? outcomeIn(
                  end.getWorkflowExecutionFailedEventAttributes()
                      .getFailure()
                      .getApplicationFailureInfo())
              : end.getWorkflowExecutionCompletedEventAttributes().getResult();
      if (result.getPayloadsCount() == 0) {
        return Optional.empty();
      }
      return part.apply(
          client
              .getOptions()
              .getDataConverter()
              .withContext(new WorkflowSerializationContext(client.getOptions().getNamespace(), id))
              .fromPayloads(0, Optional.of(result), RunOutcome.class, RunOutcome.class));
    } catch (RuntimeException e) {
      LOG.debug("the result of {} cannot be read, so its history is replayed", id, e);
      return Optional.empty();
    }
  }

  /** A refused start has other details. */
  private static Payloads outcomeIn(ApplicationFailureInfo failure) {
    return failure.getType().equals(RunState.FAILED.word())
        ? failure.getDetails()
        : Payloads.getDefaultInstance();
  }

  /** The view as it is if the run came to its own end; otherwise with the end that Temporal has. */
  RunView ended(WorkflowExecutionDescription run, RunView last) {
    if (last.state().ended()) {
      return last;
    }
    Instant at = Objects.requireNonNull(run.getCloseTime());
    return new InterruptedRun(last, journal.ofUncertain(last, at))
        .ended(new ListedRun(run).closedAs(), at, how(closing(run)));
  }

  private HistoryEvent closing(WorkflowExecutionMetadata run) {
    return client
        .getWorkflowServiceStubs()
        .blockingStub()
        .getWorkflowExecutionHistory(
            GetWorkflowExecutionHistoryRequest.newBuilder()
                .setNamespace(client.getOptions().getNamespace())
                .setExecution(run.getExecution())
                .setHistoryEventFilterType(
                    HistoryEventFilterType.HISTORY_EVENT_FILTER_TYPE_CLOSE_EVENT)
                .build())
        .getHistory()
        .getEventsList()
        .getLast();
  }

  private Text how(HistoryEvent closing) {
    if (closing.hasWorkflowExecutionTerminatedEventAttributes()) {
      WorkflowExecutionTerminatedEventAttributes by =
          closing.getWorkflowExecutionTerminatedEventAttributes();
      String who = by.getIdentity().isBlank() ? "?" : Bounded.line(by.getIdentity(), 100);
      return by.getReason().isBlank()
          ? Text.of("closed-run.terminated", who)
          : Text.of("closed-run.terminated-with-reason", who, Bounded.line(by.getReason(), 300));
    }
    if (closing.hasWorkflowExecutionFailedEventAttributes()) {
      return TemporalFailures.text(
          client
              .getOptions()
              .getDataConverter()
              .failureToException(
                  closing.getWorkflowExecutionFailedEventAttributes().getFailure()));
    }
    return closing.hasWorkflowExecutionTimedOutEventAttributes()
        ? Text.of("closed-run.timed-out")
        : Text.of("closed-run.before-last-step");
  }
}
