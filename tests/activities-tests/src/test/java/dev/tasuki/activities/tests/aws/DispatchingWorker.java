package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.aws.AwsFailures;
import dev.tasuki.activities.dispatch.ActionActivity;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.Switches;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.activities.handler.SwitchedOff;
import dev.tasuki.activities.trust.Caller;
import dev.tasuki.activities.trust.Credentials;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.payload.TasukiData;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityCancellationType;
import io.temporal.activity.ActivityOptions;
import io.temporal.activity.DynamicActivity;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.workflowservice.v1.PauseActivityRequest;
import io.temporal.api.workflowservice.v1.ResetActivityRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.RetryOptions;
import io.temporal.common.converter.EncodedValues;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import io.temporal.workflow.DynamicWorkflow;
import io.temporal.workflow.Workflow;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** A real Temporal server, and a worker that passes single calls to the real dispatcher. */
final class DispatchingWorker implements AutoCloseable {
  private static final String QUEUE = "tasuki";

  /** What Temporal can do to a running attempt. */
  enum Interruption {
    CANCEL,
    PAUSE,
    RESET,
    TERMINATE
  }

  /**
   * Calls the activity that its workflow type names. As in a run, a query has no heartbeat timeout.
   */
  public static final class SingleCall implements DynamicWorkflow {
    @Override
    public Object execute(EncodedValues arguments) {
      String activity = Workflow.getInfo().getWorkflowType();
      Map<String, Object> call = new TreeMap<>(Json.tree(arguments.get(0, Map.class)));
      call.put(
          "lineage",
          new Lineage(Optional.of(Workflow.getInfo().getOriginalExecutionRunId()), Instant.EPOCH));
      return Workflow.newUntypedActivityStub(
              ActivityOptions.newBuilder()
                  .setStartToCloseTimeout(Duration.ofMinutes(5))
                  .setHeartbeatTimeout(Duration.ofSeconds(activity.endsWith(".query") ? 0 : 10))
                  .setCancellationType(ActivityCancellationType.WAIT_CANCELLATION_COMPLETED)
                  .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(1).build())
                  .build())
          .execute(activity, Object.class, call);
    }
  }

  private static final class Trusting implements Credentials {
    @Override
    public Proven checkRun(ActionCall call, Caller caller) {
      return new Proven(false, "taro");
    }

    @Override
    public Proven checkChange(ActionCall call, ContractFacts facts, Caller caller) {
      return new Proven(
          false, "taro", List.of("hanako"), Optional.empty(), Optional.empty(), Optional.empty());
    }
  }

  /** Whether a user has paused everything. */
  volatile boolean paused;

  private final ChildProcess server;
  private final WorkflowServiceStubs service;
  private final WorkflowClient client;
  private final WorkerFactory workers;
  private final Map<String, Started> started = new ConcurrentHashMap<>();

  DispatchingWorker(Path folder) {
    var options =
        new TemporalServer.Options(
            FakeAwsSetup.tools().temporal(),
            folder.resolve("temporal.db"),
            folder.resolve("temporal.log"),
            Ports.free(),
            Ports.free(),
            0);
    server = TemporalServer.startBare(options);
    service =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder().setTarget(options.address()).build());
    client =
        WorkflowClient.newInstance(
            service,
            WorkflowClientOptions.newBuilder().setDataConverter(TasukiData.json()).build());
    workers = WorkerFactory.newInstance(client);
    Worker worker =
        workers.newWorker(
            QUEUE, WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(60_000).build());
    worker.registerWorkflowImplementationTypes(SingleCall.class);
    DynamicActivity dispatch =
        arguments ->
            Objects.requireNonNull(
                    started.get(Activity.getExecutionContext().getInfo().getWorkflowId()))
                .execute(arguments);
    worker.registerActivitiesImplementations(dispatch);
    workers.start();
  }

  Started start(HandlerList handlers, String activity, ActionCall call) {
    return new Started(handlers, activity, Json.tree(call)).start();
  }

  /**
   * One call. Its end is observed in the worker, because Temporal may no longer want to hear it.
   */
  final class Started {
    private final HandlerList handlers;
    private final String activity;
    private final Map<String, Object> call;
    private final String id = UUID.randomUUID().toString();
    private final WorkflowStub workflow;
    private final CompletableFuture<Object> end = new CompletableFuture<>();

    private Started(HandlerList handlers, String activity, Map<String, Object> call) {
      this.handlers = handlers;
      this.activity = activity;
      this.call = call;
      workflow =
          client.newUntypedWorkflowStub(
              activity, WorkflowOptions.newBuilder().setTaskQueue(QUEUE).setWorkflowId(id).build());
    }

    private Started start() {
      started.put(id, this);
      workflow.start(call);
      return this;
    }

    private Object execute(EncodedValues arguments) {
      Switches switches =
          _ -> {
            if (paused) {
              throw SwitchedOff.paused(1, Text.literal("paused"));
            }
          };
      try {
        Object answer =
            new ActionActivity(
                    handlers,
                    List.of(),
                    new Trusting(),
                    switches,
                    List.of(new AwsFailures()),
                    Optional.empty(),
                    Optional.empty(),
                    Journal.NONE)
                .execute(arguments);
        end.complete(answer);
        return answer;
      } catch (RuntimeException e) {
        end.completeExceptionally(e);
        throw e;
      }
    }

    /** Waits for something that the attempt does, and fails if it ends first. */
    Started until(BooleanSupplier reached) {
      assertThat(Await.until(Duration.ofMinutes(3), () -> end.isDone() || reached.getAsBoolean()))
          .isTrue();
      assertThat(end).isNotDone();
      return this;
    }

    Started interrupt(Interruption how) {
      switch (how) {
        case CANCEL -> {
          workflow.cancel();
          assertThat(
                  Await.until(
                      Duration.ofMinutes(3),
                      () ->
                          client
                              .streamHistory(id)
                              .anyMatch(
                                  HistoryEvent::hasActivityTaskCancelRequestedEventAttributes)))
              .isTrue();
        }
        case PAUSE ->
            service
                .blockingStub()
                .pauseActivity(
                    PauseActivityRequest.newBuilder()
                        .setNamespace("default")
                        .setExecution(workflow.getExecution())
                        .setType(activity)
                        .build());
        case RESET ->
            service
                .blockingStub()
                .resetActivity(
                    ResetActivityRequest.newBuilder()
                        .setNamespace("default")
                        .setExecution(workflow.getExecution())
                        .setType(activity)
                        .build());
        case TERMINATE -> workflow.terminate("by the test");
      }
      return this;
    }

    /** The notes that Temporal would hand to the run if the worker died now. */
    Map<String, Object> stored() {
      var details =
          workflow.describe().getRawDescription().getPendingActivities(0).getHeartbeatDetails();
      return Json.tree(TasukiData.json().fromPayload(details.getPayloads(0), Map.class, Map.class));
    }

    /** Starts the cleanup that a run would ask for. */
    Started cleanUp(Map<String, Object> notes) {
      return with(
          ActionPhase.CLEAN_UP.activityOf(ActionPhase.of(activity).actionOf(activity)),
          Map.of("hint", notes));
    }

    Started repeat(Map<String, Object> notes) {
      return with(activity, Map.of("hint", notes, "attempt", 2));
    }

    private Started with(String name, Map<String, Object> fields) {
      Map<String, Object> next = new TreeMap<>(call);
      next.putAll(fields);
      return new Started(handlers, name, next).start();
    }

    void succeeds() {
      assertThat(end.join()).isNotNull();
    }

    FailureDetails fails(RunbookError error) {
      assertThat(catchThrowable(end::join)).hasCauseInstanceOf(ApplicationFailure.class);
      FailureDetails details =
          ((ApplicationFailure) end.exceptionNow()).getDetails().get(0, FailureDetails.class);
      assertThat(details.code()).as(details.messageText().english()).isEqualTo(error.id());
      return details;
    }
  }

  @Override
  public void close() {
    workers.shutdownNow();
    service.shutdownNow();
    server.close();
  }
}
