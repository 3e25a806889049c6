package dev.tasuki.workflows.namespace.replay;

import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunbookWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.api.history.v1.History;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.WorkflowExecutionStartedEventAttributes;
import io.temporal.client.WorkflowClient;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.common.interceptors.WorkerInterceptor;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Finds out how a run stood by replaying its history in this process. It takes no task from
 * Temporal, calls no activity and writes no journal entry. Thread-safe: one history at a time.
 */
public final class RunReplay {
  /** The first replay of a process loads the classes of the expression language. */
  private static final Duration LONGEST_TASK = Duration.ofSeconds(30);

  private final WorkflowClient client;
  private final WorkerInterceptor[] interceptors;
  private final AtomicReference<Optional<Function<ItemSelection, RunView>>> replayed =
      new AtomicReference<>(Optional.empty());
  private Optional<Worker> worker = Optional.empty();

  /**
   * For the histories that this client can read.
   *
   * @param interceptors those of the workers, so that the same signals count
   */
  public RunReplay(WorkflowClient client, WorkerInterceptor... interceptors) {
    this.client = client;
    this.interceptors = interceptors.clone();
  }

  /** The run after the last workflow task that a worker completed. */
  public RunView lastView(WorkflowExecutionHistory whole) {
    return lastView(whole, ItemSelection.SAMPLES);
  }

  /** The same, with a page of the items of its loops. */
  public synchronized RunView lastView(WorkflowExecutionHistory whole, ItemSelection items) {
    String id = whole.getWorkflowExecution().getWorkflowId();
    List<HistoryEvent> events = whole.getEvents();
    if (events.stream().noneMatch(HistoryEvent::hasWorkflowTaskCompletedEventAttributes)) {
      return atBeginning(id, events.getFirst().getWorkflowExecutionStartedEventAttributes());
    }
    History history = History.newBuilder().addAllEvents(completedPart(events)).build();
    try {
      worker().replayWorkflowExecution(new WorkflowExecutionHistory(history, id));
      return replayed.get().orElseThrow().apply(items);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException("the history does not replay", e);
    } finally {
      replayed.set(Optional.empty());
    }
  }

  /**
   * The SDK cannot replay a termination. It would also run a task that no worker completed, and
   * show changes as begun that never were.
   */
  private static List<HistoryEvent> completedPart(List<HistoryEvent> events) {
    int end = events.size();
    for (int i = end - 1; !events.get(i).hasWorkflowTaskCompletedEventAttributes(); i--) {
      HistoryEvent event = events.get(i);
      if (event.hasWorkflowTaskScheduledEventAttributes()
          || event.hasWorkflowExecutionTerminatedEventAttributes()
          || event.hasWorkflowExecutionTimedOutEventAttributes()) {
        end = i;
      }
    }
    return events.subList(0, end);
  }

  /** An execution that continues another one has what that one did in its input. */
  private RunView atBeginning(String id, WorkflowExecutionStartedEventAttributes started) {
    RunInput input =
        client
            .getOptions()
            .getDataConverter()
            .fromPayloads(0, Optional.of(started.getInput()), RunInput.class, RunInput.class);
    return new Interpreter(
            input.runbook(),
            input.start(),
            new RunReference(
                id, started.getFirstExecutionRunId(), started.getWorkflowType().getName()),
            new Lineage(Optional.empty(), input.start().body().at(), List.of(), Optional.empty()),
            input.memory(),
            input.start().body().at())
        .view();
  }

  /** It is never started, so it has no threads between replays. */
  private Worker worker() {
    if (worker.isEmpty()) {
      Worker made =
          WorkerFactory.newInstance(
                  client,
                  WorkerFactoryOptions.newBuilder()
                      .setWorkerInterceptors(interceptors)
                      .setUsingVirtualWorkflowThreads(true)
                      .build())
              .newWorker(
                  TaskQueues.DEFAULT,
                  WorkerOptions.newBuilder()
                      .setDefaultDeadlockDetectionTimeout(LONGEST_TASK.toMillis())
                      .build());
      RunbookWorkflow.registerForReplay(made, view -> replayed.set(Optional.of(view)));
      worker = Optional.of(made);
    }
    return worker.get();
  }
}
