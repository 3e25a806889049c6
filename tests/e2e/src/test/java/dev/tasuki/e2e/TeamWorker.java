package dev.tasuki.e2e;

import com.google.protobuf.ByteString;
import io.temporal.api.command.v1.Command;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.common.v1.WorkflowType;
import io.temporal.api.enums.v1.CommandType;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueRequest;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.StartWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.TerminateWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** A worker on a task queue of its own, whose every decision the test makes. */
record TeamWorker(WorkflowServiceBlockingStub service, String namespace, String queue) {
  static Payloads payload(String encoding, String data) {
    return Payloads.newBuilder()
        .addPayloads(
            Payload.newBuilder()
                .putMetadata("encoding", ByteString.copyFromUtf8(encoding))
                .setData(ByteString.copyFromUtf8(data)))
        .build();
  }

  /** Answers the next workflow task with one command, and returns the history so far. */
  List<HistoryEvent> decide(CommandType type, Consumer<Command.Builder> attributes) {
    var task =
        service.pollWorkflowTaskQueue(
            PollWorkflowTaskQueueRequest.newBuilder()
                .setNamespace(namespace)
                .setIdentity("team")
                .setTaskQueue(TaskQueue.newBuilder().setName(queue))
                .build());
    Command.Builder command = Command.newBuilder().setCommandType(type);
    attributes.accept(command);
    var _ =
        service.respondWorkflowTaskCompleted(
            RespondWorkflowTaskCompletedRequest.newBuilder()
                .setNamespace(namespace)
                .setTaskToken(task.getTaskToken())
                .addCommands(command)
                .build());
    return task.getHistory().getEventsList();
  }

  List<HistoryEvent> complete(String json) {
    return complete(payload("json/plain", json));
  }

  List<HistoryEvent> complete(Payloads result) {
    return decide(
        CommandType.COMMAND_TYPE_COMPLETE_WORKFLOW_EXECUTION,
        it -> it.getCompleteWorkflowExecutionCommandAttributesBuilder().setResult(result));
  }

  void fail(String cause) {
    decide(
        CommandType.COMMAND_TYPE_FAIL_WORKFLOW_EXECUTION,
        it ->
            it.getFailWorkflowExecutionCommandAttributesBuilder()
                .getFailureBuilder()
                .setMessage("Activity task failed")
                .getCauseBuilder()
                .setMessage(cause));
  }

  List<HistoryEvent> giveIn() {
    return decide(
        CommandType.COMMAND_TYPE_CANCEL_WORKFLOW_EXECUTION,
        Command.Builder::getCancelWorkflowExecutionCommandAttributesBuilder);
  }

  /** The new execution has no memo. */
  void continueAsNew(int attempts, int runTimeoutSeconds) {
    decide(
        CommandType.COMMAND_TYPE_CONTINUE_AS_NEW_WORKFLOW_EXECUTION,
        it -> {
          var next = it.getContinueAsNewWorkflowExecutionCommandAttributesBuilder();
          next.getRetryPolicyBuilder()
              .setMaximumAttempts(attempts)
              .setBackoffCoefficient(1)
              .getInitialIntervalBuilder()
              .setNanos(1_000_000);
          next.getWorkflowRunTimeoutBuilder().setSeconds(runTimeoutSeconds);
        });
  }

  static void register(WorkflowServiceBlockingStub service, String namespace) {
    var request = RegisterNamespaceRequest.newBuilder().setNamespace(namespace);
    request.getWorkflowExecutionRetentionPeriodBuilder().setSeconds(Duration.ofDays(1).toSeconds());
    var _ = service.registerNamespace(request.build());
  }

  void start(String id) {
    var _ =
        service.startWorkflowExecution(
            StartWorkflowExecutionRequest.newBuilder()
                .setNamespace(namespace)
                .setWorkflowId(id)
                .setRequestId(UUID.randomUUID().toString())
                .setWorkflowType(WorkflowType.newBuilder().setName("Drain"))
                .setTaskQueue(TaskQueue.newBuilder().setName(queue))
                .build());
  }

  void terminate(String id) {
    var _ =
        service.terminateWorkflowExecution(
            TerminateWorkflowExecutionRequest.newBuilder()
                .setNamespace(namespace)
                .setWorkflowExecution(WorkflowExecution.newBuilder().setWorkflowId(id))
                .setReason("stuck")
                .build());
  }
}
