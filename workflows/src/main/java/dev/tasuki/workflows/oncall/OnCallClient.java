package dev.tasuki.workflows.oncall;

import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowOptions;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The calls to the workflow {@code tasuki-on-call}. They throw what Temporal's client throws. */
record OnCallClient(WorkflowClient client, ScheduledExecutorService timer) {
  private static final long SECONDS = 8;

  /** Changes whenever something happens to the workflow; empty if none runs. Asks no worker. */
  Optional<String> revision() {
    DescribeWorkflowExecutionRequest request =
        DescribeWorkflowExecutionRequest.newBuilder()
            .setNamespace(client.getOptions().getNamespace())
            .setExecution(WorkflowExecution.newBuilder().setWorkflowId(OnCallWorkflow.ID))
            .build();
    try {
      WorkflowExecutionInfo info =
          inTime(() ->
                  client
                      .getWorkflowServiceStubs()
                      .blockingStub()
                      .describeWorkflowExecution(request))
              .getWorkflowExecutionInfo();
      return Optional.of(info.getExecution().getRunId() + " " + info.getHistoryLength())
          .filter(
              _ -> info.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING);
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  OnCallBoard board() {
    return inTime(() ->
        client
            .newUntypedWorkflowStub(OnCallWorkflow.ID)
            .query(OnCallWorkflow.BOARD, OnCallBoard.class));
  }

  /** False if another process was first. */
  boolean start(OnCallBoard first) {
    WorkflowOptions options =
        WorkflowOptions.newBuilder()
            .setWorkflowId(OnCallWorkflow.ID)
            .setTaskQueue(TaskQueues.DEFAULT)
            .setStaticSummary("On call: takeovers, and shifts from PagerDuty")
            .build();
    try {
      var _ =
          inTime(() -> client.newUntypedWorkflowStub(OnCallWorkflow.TYPE, options).start(first));
      return true;
    } catch (WorkflowExecutionAlreadyStarted e) {
      return false;
    }
  }

  void tell(OnCallWorkflow.Read read) {
    var _ =
        inTime(() -> {
          client.newUntypedWorkflowStub(OnCallWorkflow.ID).signal(OnCallWorkflow.READ, read);
          return read;
        });
  }

  private <T> T inTime(Supplier<T> call) {
    try (Context.CancellableContext bounded =
        Context.current().withDeadlineAfter(SECONDS, TimeUnit.SECONDS, timer)) {
      Context before = bounded.attach();
      try {
        return call.get();
      } finally {
        bounded.detach(before);
      }
    }
  }
}
