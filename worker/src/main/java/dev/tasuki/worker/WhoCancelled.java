package dev.tasuki.worker;

import com.google.protobuf.ByteString;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Canceller;
import dev.tasuki.runs.start.RunReference;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.WorkflowExecutionCancelRequestedEventAttributes;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryResponse;
import io.temporal.client.WorkflowClient;
import java.util.Optional;

/** Reads in a run's history who cancelled it, which the run itself is not told. */
public final class WhoCancelled implements EngineActivity<RunReference, Canceller> {
  private static final int PAGE_EVENTS = 1_000;

  private final WorkflowClient client;

  public WhoCancelled(WorkflowClient client) {
    this.client = client;
  }

  @Override
  public String name() {
    return ActivityNames.CANCELLER;
  }

  @Override
  public Class<RunReference> input() {
    return RunReference.class;
  }

  @Override
  public Canceller run(RunReference run) {
    ByteString next = ByteString.EMPTY;
    do {
      // If this call keeps failing, the run reports the canceller as unknown.
      GetWorkflowExecutionHistoryResponse page =
          TemporalHistories.page(client, run.workflowId(), "", PAGE_EVENTS, next);
      Optional<Canceller> found =
          page.getHistory().getEventsList().stream()
              .filter(HistoryEvent::hasWorkflowExecutionCancelRequestedEventAttributes)
              .map(HistoryEvent::getWorkflowExecutionCancelRequestedEventAttributes)
              .map(WhoCancelled::canceller)
              .findFirst();
      if (found.isPresent()) {
        return found.get();
      }
      next = page.getNextPageToken();
    } while (!next.isEmpty());
    return new Canceller("");
  }

  /** A run that cancels its children is no person. */
  private static Canceller canceller(WorkflowExecutionCancelRequestedEventAttributes asked) {
    return new Canceller(
        asked.hasExternalWorkflowExecution()
            ? "run " + asked.getExternalWorkflowExecution().getWorkflowId()
            : asked.getIdentity());
  }
}
