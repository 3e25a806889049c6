package dev.tasuki.testrunner;

import com.google.common.base.Throwables;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.testrunner.result.CaseLog;
import dev.tasuki.testrunner.simulation.Surroundings;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.time.LoadAwareDeadline;
import dev.tasuki.workflows.lock.LockState;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.RunOutcome;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.Status;
import io.temporal.activity.Activity;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.common.converter.EncodedValues;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Executes one case with the real workflow, on Temporal's test server. */
final class TemporalEngine implements CaseEngine {
  /** On an idle machine. A run that does not answer an update at once was broken by the server. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /**
   * On an idle machine. The server skips every wait, also that of a run which would never end. So a
   * run is silent for this long only if the server has stopped skipping time, or has lost a task.
   */
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(15);

  private static final Signer SIGNER = RunbookTestServer.KEYS.signer();

  private final RunbookTestServer server;
  private final WorkflowClient client;
  private final RunbookTestClock clock;
  private final ExecutorService updates = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, RunView> views = new ConcurrentHashMap<>();
  private final AtomicBoolean ended = new AtomicBoolean();
  private final AtomicBoolean advanced = new AtomicBoolean();

  /** The responders that are waiting or acting, and the thread that waits for them. */
  private final Phaser busy = new Phaser(1);

  private volatile String id = "";
  private volatile boolean over;
  private volatile boolean broken;

  TemporalEngine(RunbookTestServer server) {
    this.server = server;
    this.client = server.server().getWorkflowClient();
    this.clock = new RunbookTestClock(server.server().getWorkflowServiceStubs().getRawChannel());
  }

  @Override
  public Optional<RunView> run(
      StartRecord start, PinnedRunbook runbook, Surroundings around, CaseLog log) {
    id = start.workflowId();
    server.enter(
        new RunbookTestServer.Player(
            id,
            arguments -> execute(arguments, around),
            view -> seen(view, around),
            this::breakOff));
    WorkflowStub run = newStub(runbook.definition().id(), id);
    RunTags tags = RunTags.of(true, runbook.definition(), start, "");
    var _ = run.start(new RunInput(SIGNER.sign(start), runbook, false, Optional.of(tags)));
    updates.execute(this::breakOffWhenSilent);
    try {
      var _ = run.getResult(RunOutcome.class);
    } catch (WorkflowException e) {
      if (log.failures().isEmpty() && !ended.get()) {
        log.failure(Text.of("test.broke-off", CauseText.message(Throwables.getRootCause(e))));
      }
    }
    if (ended.getAndSet(true)) {
      clock.goOn();
    }
    over = true;
    if (broken) {
      // An update to a broken run would wait for its answer for most of a minute.
      updates.shutdownNow();
    }
    clock.end();
    busy.arriveAndAwaitAdvance();
    updates.shutdownNow();
    return Optional.ofNullable(views.get(id));
  }

  /** Runs until the end of the case interrupts it. */
  private void breakOffWhenSilent() {
    try {
      var _ = LoadAwareDeadline.after(LONGEST_SILENCE).await(new CompletableFuture<>());
    } catch (TimeoutException | ExecutionException e) {
      if (advanced.getAndSet(false)) {
        breakOffWhenSilent();
      } else {
        System.out.println("This run has stalled:\n" + client.fetchHistory(id).toJson(false));
        breakOff();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private WorkflowStub newStub(String type, String workflowId) {
    return client.newUntypedWorkflowStub(
        type,
        WorkflowOptions.newBuilder()
            .setWorkflowId(workflowId)
            .setTaskQueue(TaskQueues.DEFAULT)
            .build());
  }

  private Object execute(EncodedValues arguments, Surroundings around) {
    var info = Activity.getExecutionContext().getInfo();
    if (!info.getActivityType().equals(ActivityNames.LOCK)) {
      return around.execute(
          info.getActivityType(),
          arguments,
          Instant.ofEpochMilli(info.getCurrentAttemptScheduledTimestamp()));
    }
    LockRequest request = arguments.get(0, LockRequest.class);
    var _ =
        newStub(LockWorkflow.TYPE, LockWorkflow.idOf(request.key()))
            .signalWithStart(
                LockWorkflow.REQUEST,
                new Object[] {request},
                new Object[] {LockState.free(request.key())});
    return new LockAnswer(request.key());
  }

  private void seen(RunView view, Surroundings around) {
    // Time would go on being skipped until the result has arrived, and a child that was not
    // waited for would take its next steps by chance.
    if (view.id().equals(id) && view.state().ended() && !ended.getAndSet(true)) {
      clock.stop();
    }
    advanced.set(true);
    views.put(view.id(), view);
    around.idle(
        new RunReference(view.id(), view.start().firstRunId(), view.runbook()), view.open());
  }

  /** No time is skipped while the responder acts. */
  @Override
  public void after(Duration delay, Runnable act, Runnable tooLate) {
    clock.stop();
    busy.register();
    Thread.startVirtualThread(() -> {
      try {
        actAfter(delay, act, tooLate);
      } finally {
        busy.arriveAndDeregister();
      }
    });
  }

  private void actAfter(Duration delay, Runnable act, Runnable tooLate) {
    if (!clock.pass(delay)) {
      tooLate.run();
      return;
    }
    try {
      (over ? tooLate : act).run();
    } finally {
      clock.goOn();
    }
  }

  @Override
  public void decide(DecisionRecord decision) {
    update(decision.workflowId(), RunOperations.DECIDE, decision);
  }

  @Override
  public void command(CommandRecord command) {
    update(command.workflowId(), RunOperations.COMMAND, command);
  }

  @Override
  public void answer(AnswerRecord answer) {
    update(answer.workflowId(), RunOperations.ANSWER, answer);
  }

  private void update(String run, String name, Record body) {
    Future<Answer> answer =
        updates.submit(
            () -> client.newUntypedWorkflowStub(run).update(name, Answer.class, SIGNER.sign(body)));
    try {
      var _ = LoadAwareDeadline.after(PATIENCE).await(answer);
    } catch (TimeoutException e) {
      breakOff();
    } catch (ExecutionException e) {
      if (Throwables.getRootCause(e) instanceof ApplicationFailure refusal) {
        throw refusal;
      }
      throw Status.fromThrowable(e).getCode() == Status.Code.NOT_FOUND
          ? new RunHasEnded()
          : new IllegalStateException(name + " could not be sent", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  @Override
  public void turn(SwitchRecord order) {
    client
        .newUntypedWorkflowStub(order.name())
        .signal(SwitchesWorkflow.SWITCHED, SIGNER.sign(order));
  }

  @Override
  public void stop() {
    over = true;
    try {
      client.newUntypedWorkflowStub(id).terminate("the case has failed");
    } catch (WorkflowNotFoundException e) {
      // It has ended by itself.
    }
  }

  private void breakOff() {
    broken = true;
    // Not in the thread that brings the server's answers.
    Thread.startVirtualThread(this::stop);
  }

  /** Whether the server has broken a run, so that the result says nothing of the runbook. */
  boolean broken() {
    return broken;
  }

  /** Of the run and its children. */
  List<WorkflowExecutionHistory> histories() {
    return views.keySet().stream().map(client::fetchHistory).toList();
  }
}
