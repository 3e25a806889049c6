package dev.tasuki.starter.run;

import com.google.common.util.concurrent.Striped;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.lock.LockState;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.review.ReviewWorkflow;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.RunOutcome;
import io.grpc.Context;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateStage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts, reads and updates a run in Temporal. Each call goes to its latest execution. */
public final class TemporalRuns {
  /**
   * Updates of one run go one after the other: one that is refused leaves nothing in the history
   * only if no other comes while it is looked at (measured on server 1.32.0), and Temporal takes no
   * more than ten at a time.
   */
  private static final int AT_ONCE = 1;

  private static final int LANES = 1_024;
  private static final Duration QUEUE = Duration.ofSeconds(30);

  private final Striped<Semaphore> lanes = Striped.lazyWeakSemaphore(LANES, AT_ONCE);

  private final WorkflowClient client;
  private final ScheduledExecutorService deadlines;
  private final Duration patience;
  private final ClosedRuns closed;
  private final FailedTasks failedTasks;
  private final TemporalVisibility visibility;

  /**
   * @param patience how long a decision waits for a worker
   */
  public TemporalRuns(
      WorkflowClient client,
      ScheduledExecutorService deadlines,
      Duration patience,
      ClosedRuns closed) {
    this.client = client;
    this.deadlines = deadlines;
    this.patience = patience;
    this.closed = closed;
    this.failedTasks = new FailedTasks(client);
    this.visibility = new TemporalVisibility(client);
  }

  /** Starts a run, unless Temporal has a run of this id already, open or closed. */
  Begun start(String runbook, WorkflowOptions options, RunInput input) {
    try {
      return new Begun(
          client.newUntypedWorkflowStub(runbook, options).start(input).getRunId(), true);
    } catch (WorkflowExecutionAlreadyStarted joined) {
      return new Begun(joined.getExecution().getRunId(), false);
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, String.valueOf(options.getWorkflowId()));
    }
  }

  /**
   * The execution that a start has led to.
   *
   * @param fresh false if it was there already
   */
  record Begun(String execution, boolean fresh) {}

  public WorkflowExecutionDescription describe(String id) {
    try {
      return client.newUntypedWorkflowStub(id).describe();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, id);
    }
  }

  /** Whether there is a workflow of this id, open or closed. */
  public RunPresence presence(String id) {
    try {
      return switch (describe(id).getStatus()) {
        case WORKFLOW_EXECUTION_STATUS_RUNNING,
            WORKFLOW_EXECUTION_STATUS_PAUSED,
            WORKFLOW_EXECUTION_STATUS_CONTINUED_AS_NEW ->
            RunPresence.OPEN;
        default -> RunPresence.OVER;
      };
    } catch (RunbookException e) {
      if (e.error() == RunbookError.RUN_UNKNOWN) {
        return RunPresence.NONE;
      }
      throw e;
    }
  }

  /**
   * Metadata of the current run with an id, available without a worker.
   *
   * @param firstRunId the id of its first execution, to which users' decisions are bound
   * @param environment defaults to {@code production}
   * @param mode absent if not recorded
   * @param open whether it is still running
   * @param restrictedTo the only group that may see it; empty if unrestricted
   */
  public record Known(
      String firstRunId,
      String runbook,
      String target,
      String environment,
      Optional<String> mode,
      boolean open,
      String restrictedTo,
      Optional<String> incident) {
    public boolean hiddenFrom(Person person) {
      return !restrictedTo.isEmpty() && !person.groups().contains(restrictedTo);
    }
  }

  /** A restricted run is unknown to a person outside its group. */
  public Known known(Person person, String id) {
    Known known = known(id);
    if (known.hiddenFrom(person)) {
      throw TemporalFailures.unknownRun(id);
    }
    return known;
  }

  public Known known(String id) {
    WorkflowExecutionDescription found = describe(id);
    WorkflowExecutionInfo info = found.getRawDescription().getWorkflowExecutionInfo();
    ListedRun listed = new ListedRun(found);
    return new Known(
        // If the server reports no first run id, treat this execution as the first.
        info.getFirstRunId().isEmpty() ? info.getExecution().getRunId() : info.getFirstRunId(),
        info.getType().getName(),
        listed.target(),
        listed.environment().orElseGet(() -> Target.none().environment()),
        listed.mode(),
        found.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING,
        listed.restrictedTo(),
        listed.incident());
  }

  /** Reads the input of a run from its history, without verifying its signature. */
  public RunInput input(String id) {
    try (Stream<HistoryEvent> events = client.streamHistory(id)) {
      return client
          .getOptions()
          .getDataConverter()
          .fromPayloads(
              0,
              events
                  .findFirst()
                  .map(first -> first.getWorkflowExecutionStartedEventAttributes().getInput()),
              RunInput.class,
              RunInput.class);
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, id);
    }
  }

  public TemporalVisibility visibility() {
    return visibility;
  }

  /**
   * How a run stands. One that is over needs no worker.
   *
   * @throws RunbookException {@code RUN_UNKNOWN}, {@code NO_WORKER}; or why a worker cannot go on
   *     with it: {@code JOURNAL_UNREACHABLE}, {@code PAYLOAD_UNREACHABLE}, {@code TASK_FAILS}
   */
  public RunView view(String id) {
    return view(id, Optional.empty());
  }

  /** Like {@link #view(String)}, with only some items of each long loop. */
  public RunView folded(String id) {
    return view(id, Optional.of(ItemSelection.SAMPLES));
  }

  /**
   * Folded if there is a selection, unless the worker is older or has to be done without.
   *
   * @throws RunbookException {@code USAGE_WRONG} if the selection names no item of the run
   */
  public RunView view(String id, Optional<ItemSelection> items) {
    WorkflowExecutionDescription run = describe(id);
    return new ViewQueries(this, client, closed, failedTasks).of(id, run, items);
  }

  /** Why a workflow did not answer, if its history says that a worker cannot go on with it. */
  Optional<RunbookException> causeOf(RunbookException unanswered, String id) {
    if (unanswered.error() != RunbookError.NO_WORKER || Context.current().isCancelled()) {
      return Optional.empty();
    }
    try {
      return failedTasks.cause(describe(id));
    } catch (RunbookException e) {
      unanswered.addSuppressed(e);
      return Optional.empty();
    }
  }

  /** The loop items on which a run can be run again. */
  public Rerun failedItems(String id) {
    return query(id, RunOperations.FAILED_ITEMS, Rerun.class, Text.of("no-worker.run"));
  }

  /** The names of a run's hosts and objects. Most ended runs have them without a worker. */
  public List<String> objects(ListedRun run) {
    return Optional.ofNullable(run.run().getCloseTime())
        .flatMap(_ -> closed.inResult(run.run(), RunOutcome::objects))
        .orElseGet(() ->
            List.of(
                query(run.id(), RunOperations.OBJECTS, String[].class, Text.of("no-worker.run"))));
  }

  /** Queries the state of a lock. A lock without a workflow is free. */
  public LockState lock(String key) {
    String id = LockWorkflow.idOf(key);
    try {
      return query(
          id, LockWorkflow.STATE, LockState.class, Text.of("no-worker.lock", RunLock.shown(key)));
    } catch (RunbookException e) {
      if (e.error() == RunbookError.RUN_UNKNOWN) {
        return LockState.free(key);
      }
      throw e;
    }
  }

  public ReviewView review(String run) {
    String id = ReviewWorkflow.idOf(run);
    return query(id, ReviewWorkflow.VIEW, ReviewView.class, Text.of("no-worker.review"));
  }

  <R> R query(String id, String name, Class<R> type, Text unanswered) {
    try {
      return client.newUntypedWorkflowStub(id).query(name, type);
    } catch (RuntimeException e) {
      throw TemporalFailures.ofWorker(e, id, unanswered);
    }
  }

  /**
   * Sends an update and waits, bounded, for its answer.
   *
   * @param clickId becomes the update id: the same click sent twice is one update
   */
  public Answer update(String id, String name, String clickId, Object record) {
    Semaphore lane = lanes.get(id);
    acquire(lane, id);
    try {
      Text unanswered = Text.of("order.unconfirmed", patience.toSeconds());
      return inTime(id, unanswered, () -> send(id, name, clickId, record));
    } finally {
      lane.release();
    }
  }

  private static void acquire(Semaphore lane, String id) {
    try {
      if (!lane.tryAcquire(QUEUE.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new RunbookException(RunbookError.NO_WORKER, Text.of("order.too-many", id));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.NO_WORKER, Text.of("order.starter-stopping"), e);
    }
  }

  /** What a worker answers in time to something that is sent to a workflow. */
  public <R> R inTime(String id, Text unanswered, Callable<R> call) {
    try {
      return within(patience, call);
    } catch (RuntimeException e) {
      throw TemporalFailures.refusal(e).orElseGet(() -> failedUpdate(e, id, unanswered));
    }
  }

  /** Ends all that is asked of Temporal inside after this time, and earlier where that says so. */
  public <R> R within(Duration time, Callable<R> call) {
    try (Context.CancellableContext bounded =
        Context.current().withDeadlineAfter(time.toMillis(), TimeUnit.MILLISECONDS, deadlines)) {
      return bounded.call(call);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException("the Temporal client throws no checked exceptions", e);
    }
  }

  /** Leaves a signal in a run's history, for whichever worker comes next. */
  public void signal(String id, String name, Object... records) {
    try {
      client.newUntypedWorkflowStub(id).signal(name, records);
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, id);
    }
  }

  private Answer send(String id, String name, String clickId, Object record) {
    WorkflowStub stub = client.newUntypedWorkflowStub(id);
    UpdateOptions<Answer> options =
        UpdateOptions.newBuilder(Answer.class)
            .setUpdateName(name)
            .setUpdateId(clickId)
            .setWaitForStage(WorkflowUpdateStage.COMPLETED)
            .build();
    return stub.startUpdate(options, record).getResult();
  }

  private RunbookException failedUpdate(RuntimeException failure, String id, Text unanswered) {
    RunbookException error = TemporalFailures.ofWorker(failure, id, unanswered);
    // A closed run and one that never was both answer NOT_FOUND to an update.
    if (error.error() == RunbookError.RUN_UNKNOWN
        && describe(id).getStatus() != WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING) {
      return new RunbookException(
          RunbookError.QUESTION_CLOSED, Text.of("run.already-over", id), failure);
    }
    // The code stays: callers tell by it that what was sent may still count.
    return causeOf(error, id)
        .map(cause ->
            new RunbookException(
                RunbookError.NO_WORKER,
                Text.of("order.unconfirmed-because", CauseText.message(cause)),
                failure))
        .orElse(error);
  }
}
