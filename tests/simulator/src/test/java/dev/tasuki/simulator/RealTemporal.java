package dev.tasuki.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Comparators;
import dev.tasuki.activities.dispatch.ActivityTask;
import dev.tasuki.activities.trust.ChildOrder;
import dev.tasuki.activities.trust.ExecutionStart;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.CancelledRun;
import dev.tasuki.protocol.activity.EvidenceRequest;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.testrunner.simulation.SimulatedClock;
import dev.tasuki.values.time.LoadAwareDeadline;
import dev.tasuki.worker.TemporalHistories;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.lock.FairLock;
import dev.tasuki.workflows.lock.HolderWatch;
import dev.tasuki.workflows.lock.LockState;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.RunbookWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.Status;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.activity.DynamicActivity;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowServiceException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.common.converter.EncodedValues;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Plays a story with the real workflows on a real server, in real time. The scene is its own lock.
 */
final class RealTemporal implements Engine, AutoCloseable {
  private final Scene scene;
  private final WorkflowClient client;
  private final TemporalHistories histories;
  private final WorkerFactory workers;
  private final SortedSet<String> runs = new TreeSet<>();

  RealTemporal(Scene scene, WorkflowServiceStubs service, String namespace) {
    this.scene = scene;
    client =
        WorkflowClient.newInstance(
            service,
            WorkflowClientOptions.newBuilder()
                .setNamespace(namespace)
                .setDataConverter(TasukiData.converter())
                .build());
    histories = new TemporalHistories(client);
    workers = WorkerFactory.newInstance(client);
    Worker worker =
        workers.newWorker(
            TaskQueues.DEFAULT,
            WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(60_000).build());
    RunbookWorkflow.register(worker, Scene.VERIFIER);
    FairLock.register(worker, Locale.ENGLISH);
    HolderWatch watch =
        _ -> {
          throw HolderWatch.allThere();
        };
    worker.registerActivitiesImplementations(watch, (DynamicActivity) this::execute);
    workers
        .newWorker(TaskQueues.STARTER)
        .registerActivitiesImplementations((DynamicActivity) this::execute);
    workers.start();
  }

  /** Lets the people and the targets catch up, and returns whether all runs have ended. */
  boolean advance() {
    synchronized (scene) {
      catchUp();
      List<Engine.Questions> open = runs.stream().flatMap(run -> questions(run).stream()).toList();
      open.forEach(scene.responders::notice);
      return open.isEmpty();
    }
  }

  private void catchUp() {
    Duration behind =
        Comparators.max(Duration.between(scene.now(), Instant.now()), SimulatedClock.LATENCY);
    AtomicBoolean there = new AtomicBoolean();
    scene.clock.after(behind, () -> there.set(true));
    while (!there.get()) {
      scene.clock.runNext();
    }
  }

  private Object execute(EncodedValues arguments) {
    ActivityExecutionContext context = Activity.getExecutionContext();
    ActivityTask task = ActivityTask.of(context);
    // A local activity is part of a workflow task, for which the holder of the lock may be waiting.
    if (task.name().equals(ActivityNames.GATE_POLICY)) {
      return scene.worker.policy(arguments.get(0, GateRequest.class));
    }
    Optional<Object> result = attempt(task, arguments.get(0, inputOf(task.name())));
    if (result.isEmpty()) {
      context.doNotCompleteOnReturn();
    } else if (result.get() instanceof ApplicationFailure failure) {
      throw failure;
    }
    return result.orElse("");
  }

  private static Class<?> inputOf(String activity) {
    return switch (activity) {
      case ActivityNames.LOCK -> LockRequest.class;
      case ActivityNames.TARGET -> TargetRequest.class;
      case ActivityNames.PAGE -> PageRequest.class;
      case ActivityNames.CANCELLER -> RunReference.class;
      case ActivityNames.PAUSE_CANCELLED -> CancelledRun.class;
      case ActivityNames.SWITCHES -> SwitchWait.class;
      case ActivityNames.EVIDENCE -> EvidenceRequest.class;
      default -> ActionCall.class;
    };
  }

  private Optional<Object> attempt(ActivityTask task, Object input) {
    String run = task.caller().orElseThrow().workflowId();
    String point = Delivery.point(run, task.name(), input);
    CompletableFuture<Boolean> awake = new CompletableFuture<>();
    Delivery delivery;
    synchronized (scene) {
      runs.add(run);
      catchUp();
      delivery = Delivery.of(scene, run, task.name(), input, Set.of());
      scene.interruption(run, point + " has begun", 0).ifPresent(Runnable::run);
      if (delivery.stalls()) {
        scene.clock.after(
            task.heartbeat().plusSeconds(3L * delivery.degree()), () -> awake.complete(true));
      } else {
        awake.complete(true);
      }
    }
    try {
      awake.get();
    } catch (InterruptedException | ExecutionException e) {
      throw new IllegalStateException("The story has ended before its stalled worker went on.", e);
    }
    synchronized (scene) {
      Optional<Object> result = scene.worker.execute(task, delivery);
      catchUp();
      scene.interruption(run, point + " has acted", 0).ifPresent(Runnable::run);
      return result;
    }
  }

  private WorkflowStub stub(String type, String id) {
    return client.newUntypedWorkflowStub(
        type,
        WorkflowOptions.newBuilder()
            .setWorkflowId(id)
            .setTaskQueue(TaskQueues.DEFAULT)
            .setWorkflowTaskTimeout(Duration.ofMinutes(1))
            .build());
  }

  /** A query's limit is in real time, so on a busy machine it is asked again. */
  RunView view(String run) {
    LoadAwareDeadline deadline = LoadAwareDeadline.after(Duration.ofMinutes(2));
    while (true) {
      try {
        return client.newUntypedWorkflowStub(run).query(RunOperations.VIEW, RunView.class);
      } catch (WorkflowServiceException e) {
        if (Status.fromThrowable(e).getCode() != Status.Code.DEADLINE_EXCEEDED
            || deadline.hasPassed()) {
          throw e;
        }
        System.out.println("A query of the run " + run + " has timed out, and is asked again.");
      }
    }
  }

  List<RunView> views() {
    return runs.stream().map(this::view).toList();
  }

  @Override
  public void start(RunInput input) {
    runs.add(input.start().body().workflowId());
    assertThat(Await.until(Duration.ofMinutes(1), () -> starts(input)))
        .as("the run has started")
        .isTrue();
  }

  /** Each of the server's services learns of a new namespace by itself. */
  private boolean starts(RunInput input) {
    try {
      var _ =
          stub(input.runbook().definition().id(), input.start().body().workflowId()).start(input);
      return true;
    } catch (WorkflowServiceException e) {
      if (Status.fromThrowable(e).getCode() != Status.Code.NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  @Override
  public Optional<Engine.Questions> questions(String run) {
    return Optional.of(view(run))
        .filter(view -> !view.state().ended())
        .map(view ->
            new Engine.Questions(
                new RunReference(run, view.start().firstRunId(), view.runbook()), view.open()));
  }

  @Override
  public boolean update(String run, Event event) {
    WorkflowStub stub = client.newUntypedWorkflowStub(run);
    try {
      var _ =
          switch (event) {
            case Event.Decided it -> stub.update(RunOperations.DECIDE, Object.class, it.decision());
            case Event.Commanded it ->
                stub.update(RunOperations.COMMAND, Object.class, it.command());
            case Event.FormAnswered it ->
                stub.update(RunOperations.ANSWER, Object.class, it.answer());
            case Event.LockTaken it ->
                stub.update(RunOperations.GIVE_UP_LOCK, Object.class, it.take());
            default -> throw new IllegalArgumentException(event + " is no update");
          };
      return true;
    } catch (WorkflowUpdateException refusal) {
      scene.say("%s refuses: %s", run, refusal.getCause());
      return false;
    }
  }

  /** A query is answered only after the run has seen the cancellation. */
  @Override
  public void cancel(String run) {
    if (questions(run).isPresent()) {
      client.newUntypedWorkflowStub(run).cancel();
      var _ = view(run);
    }
  }

  @Override
  public LockAnswer requestLock(LockRequest request) {
    var _ =
        stub(LockWorkflow.TYPE, LockWorkflow.idOf(request.key()))
            .signalWithStart(
                LockWorkflow.REQUEST,
                new Object[] {request},
                new Object[] {LockState.free(request.key())});
    return new LockAnswer(request.key());
  }

  @Override
  public void signal(String run, Event event) {
    if (questions(run).isPresent()) {
      WorkflowStub stub = client.newUntypedWorkflowStub(run);
      try {
        switch (event) {
          case Event.Switched it -> stub.signal(SwitchesWorkflow.SWITCHED, it.order());
          case Event.SwitchLifted _ -> stub.signal(SwitchesWorkflow.LIFTED);
          default -> throw new IllegalArgumentException(event + " is no signal of the switches");
        }
      } catch (WorkflowNotFoundException ended) {
        scene.say("%s has ended before a signal", run);
      }
    }
  }

  @Override
  public boolean suffer(Fault fault, String run, int degree) {
    throw new UnsupportedOperationException("The sample has no faults of Temporal itself.");
  }

  @Override
  public Optional<ExecutionStart> beginning(String workflowId, String runId) {
    return histories.beginning(workflowId, runId);
  }

  @Override
  public Optional<ChildOrder> childOrder(String workflowId, String runId, String child) {
    return histories.childOrder(workflowId, runId, child);
  }

  @Override
  public void close() {
    workers.shutdownNow();
  }
}
