package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.CommandType;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.WorkflowExecutionSignaledEventAttributes;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueRequest;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueResponse;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.SignalWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Temporal as somebody has it who holds the namespace and nothing else of ours. */
final class Frontend implements AutoCloseable {
  private final Path binary;
  private final String address;
  private final String namespace;
  private final WorkflowServiceStubs stubs;
  private final WorkflowClient client;
  private final Path settings;

  Frontend(Sandbox sandbox) {
    this.binary = TestingTasuki.tools().fetchPinnedTemporal();
    this.address = sandbox.temporalAddress();
    this.namespace = sandbox.namespace();
    this.settings = sandbox.configuration();
    this.stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(address)
                .build());
    this.client =
        WorkflowClient.newInstance(
            stubs,
            WorkflowClientOptions.newBuilder()
                .setNamespace(namespace)
                .setDataConverter(TasukiData.converter())
                .build());
  }

  WorkflowClient client() {
    return client;
  }

  /** A client that has the history keys, as a worker has. */
  WorkflowClient withKeys() {
    return WorkflowClient.newInstance(
        stubs, clearText().protection().clientOptions().setNamespace(namespace).build());
  }

  ClearText clearText() {
    return ClearText.of(settings);
  }

  /** With its values decrypted. */
  List<HistoryEvent> clearHistory(String run) {
    ClearText clear = clearText();
    return history(run).stream().map(event -> clear.in(HistoryEvent.class, event)).toList();
  }

  /** {@code temporal …}, with JSON as its input. */
  ProgramOutput temporal(Object input, String... arguments) {
    try {
      Path file = Files.createTempFile("tasuki-forged-", ".json");
      Files.writeString(file, Json.write(input));
      ProgramOutput said =
          said(
              Stream.concat(Stream.of(arguments), Stream.of("--input-file", file.toString()))
                  .toArray(String[]::new));
      Files.delete(file);
      return said;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the input", e);
    }
  }

  /** {@code temporal …}. */
  ProgramOutput said(String... arguments) {
    List<String> command = new ArrayList<>(List.of(binary.toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--address", address, "--namespace", namespace));
    return ProgramOutput.of(command);
  }

  /** A run has told how it ended a moment before Temporal has it closed. */
  void awaitClosed(String run) {
    var _ = withKeys().newUntypedWorkflowStub(run).getResult(Object.class);
  }

  List<HistoryEvent> history(String run) {
    return client.fetchHistory(run).getEvents();
  }

  Payload startInput(String run) {
    return history(run)
        .getFirst()
        .getWorkflowExecutionStartedEventAttributes()
        .getInput()
        .getPayloads(0);
  }

  /** What an activity of a run was called with. */
  Payload activityInput(String run, String activity) {
    return history(run).stream()
        .filter(HistoryEvent::hasActivityTaskScheduledEventAttributes)
        .map(HistoryEvent::getActivityTaskScheduledEventAttributes)
        .filter(scheduled -> scheduled.getActivityType().getName().equals(activity))
        .findFirst()
        .orElseThrow()
        .getInput()
        .getPayloads(0);
  }

  /** The first decision that a run counted, as it was signed. */
  Payload decision(String run) {
    return history(run).stream()
        .filter(HistoryEvent::hasWorkflowExecutionUpdateAcceptedEventAttributes)
        .map(event -> event.getWorkflowExecutionUpdateAcceptedEventAttributes())
        .map(accepted -> accepted.getAcceptedRequest().getInput())
        .filter(input -> input.getName().equals("decide"))
        .findFirst()
        .orElseThrow()
        .getArgs()
        .getPayloads(0);
  }

  @Override
  public void close() {
    stubs.shutdownNow();
  }

  /** Sends a signal of some history again, with its header. */
  void signal(String run, String name, WorkflowExecutionSignaledEventAttributes copy) {
    var _ =
        stubs
            .blockingStub()
            .signalWorkflowExecution(
                SignalWorkflowExecutionRequest.newBuilder()
                    .setNamespace(namespace)
                    .setWorkflowExecution(execution(run))
                    .setSignalName(name)
                    .setHeader(copy.getHeader())
                    .setInput(copy.getInput())
                    .build());
  }

  /** While no worker runs: takes the run's next workflow task, and schedules activities by it. */
  void interpret(String run, List<Map.Entry<String, Payload>> calls) {
    TaskQueue queue = TaskQueue.newBuilder().setName(TaskQueues.DEFAULT).build();
    client.newUntypedWorkflowStub(run).signal("wake");
    PollWorkflowTaskQueueResponse task;
    do {
      task =
          stubs
              .blockingStub()
              .pollWorkflowTaskQueue(
                  PollWorkflowTaskQueueRequest.newBuilder()
                      .setNamespace(namespace)
                      .setTaskQueue(queue)
                      .build());
    } while (!task.getWorkflowExecution().getWorkflowId().equals(run) || task.hasQuery());
    var done =
        RespondWorkflowTaskCompletedRequest.newBuilder()
            .setNamespace(namespace)
            .setTaskToken(task.getTaskToken());
    for (Map.Entry<String, Payload> call : calls) {
      var activity =
          done.addCommandsBuilder()
              .setCommandType(CommandType.COMMAND_TYPE_SCHEDULE_ACTIVITY_TASK)
              .getScheduleActivityTaskCommandAttributesBuilder();
      activity
          .setActivityId(UUID.randomUUID().toString())
          .setTaskQueue(queue)
          .getInputBuilder()
          .addPayloads(call.getValue());
      activity.getActivityTypeBuilder().setName(call.getKey());
      activity.getStartToCloseTimeoutBuilder().setSeconds(60);
      activity.getHeartbeatTimeoutBuilder().setSeconds(30);
      activity.getRetryPolicyBuilder().setMaximumAttempts(1);
    }
    var _ = stubs.blockingStub().respondWorkflowTaskCompleted(done.build());
  }

  /** Temporal removes the run and its history in its own time. */
  void delete(String run) {
    ProgramOutput said = said("workflow", "delete", "--workflow-id", run);
    assertThat(said.code()).as(said.text()).isZero();
  }

  private static WorkflowExecution execution(String run) {
    return WorkflowExecution.newBuilder().setWorkflowId(run).build();
  }
}
