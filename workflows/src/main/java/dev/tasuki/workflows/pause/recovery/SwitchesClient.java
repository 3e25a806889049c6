package dev.tasuki.workflows.pause.recovery;

import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.OrderReplay;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.pause.SwitchesState;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.client.WorkflowUpdateStage;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls to the workflow {@code tasuki-switches}. They throw what Temporal's client throws. */
final class SwitchesClient {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchesClient.class);
  private static final long DESCRIBE_SECONDS = 3;
  private static final long UPDATE_SECONDS = 15;

  private final WorkflowClient client;
  private volatile Optional<Read> last = Optional.empty();

  /** Two of them are equal if nothing has happened between. */
  record Execution(String runId, Instant started, boolean open, long events) {}

  private record Read(Execution execution, Switchboard board) {}

  SwitchesClient(WorkflowClient client) {
    this.client = client;
  }

  /** Asks no worker. Empty if Temporal has no such workflow. */
  Optional<Execution> find() {
    WorkflowExecutionInfo info;
    try {
      info =
          client
              .getWorkflowServiceStubs()
              .blockingStub()
              .withDeadlineAfter(DESCRIBE_SECONDS, TimeUnit.SECONDS)
              .describeWorkflowExecution(
                  DescribeWorkflowExecutionRequest.newBuilder()
                      .setNamespace(client.getOptions().getNamespace())
                      .setExecution(
                          WorkflowExecution.newBuilder().setWorkflowId(SwitchesWorkflow.ID))
                      .build())
              .getWorkflowExecutionInfo();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
    boolean open = info.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING;
    if (open && !info.getType().getName().equals(SwitchesWorkflow.TYPE)) {
      throw new RunbookException(RunbookError.SWITCHES_UNKNOWN, Text.of("pause.id-taken"));
    }
    return Optional.of(
        new Execution(
            info.getExecution().getRunId(),
            Instant.ofEpochSecond(info.getStartTime().getSeconds(), info.getStartTime().getNanos()),
            open,
            info.getHistoryLength()));
  }

  /** The board at this point or later. A worker is asked only if something has happened. */
  Switchboard board(Execution execution) {
    Optional<Read> known = last.filter(read -> read.execution().equals(execution));
    if (known.isPresent()) {
      return known.get().board();
    }
    Switchboard board = board();
    last = Optional.of(new Read(execution, board));
    return board;
  }

  Switchboard board() {
    return client
        .newUntypedWorkflowStub(SwitchesWorkflow.ID)
        .query(SwitchesWorkflow.BOARD, Switchboard.class);
  }

  /** The board that this process read last. */
  Optional<Switchboard> seen() {
    return last.map(Read::board);
  }

  /** False if another process was first. */
  boolean start(SwitchesState state) {
    try {
      client
          .newUntypedWorkflowStub(
              SwitchesWorkflow.TYPE,
              WorkflowOptions.newBuilder()
                  .setWorkflowId(SwitchesWorkflow.ID)
                  .setTaskQueue(TaskQueues.DEFAULT)
                  .setWorkflowIdReusePolicy(
                      state.board().isPresent()
                          ? WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_ALLOW_DUPLICATE
                          : WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE)
                  .setStaticSummary("Switches: what is paused")
                  .build())
          .start(state);
      return true;
    } catch (WorkflowExecutionAlreadyStarted e) {
      return false;
    }
  }

  /** Sends an order as the starter once did. The workflow verifies it, and may refuse it. */
  void resend(Signed<?> order) {
    String name =
        order.body() instanceof SwitchRecord ? SwitchesWorkflow.SWITCH : SwitchesWorkflow.FREEZE;
    try {
      update(name, OrderReplay.clickId(order), order);
    } catch (WorkflowUpdateException e) {
      LOG.warn("an order that Temporal had lost was refused: {}", String.valueOf(e.getCause()));
    }
  }

  void restored(SwitchesWorkflow.Restore restore) {
    update(SwitchesWorkflow.RESTORED, UUID.randomUUID().toString(), restore);
  }

  void failedOver(Failover failover) {
    update(SwitchesWorkflow.FAILED_OVER, UUID.randomUUID().toString(), failover);
  }

  /** The failover version under which this execution began. */
  long startVersion(Execution execution) {
    return client
        .getWorkflowServiceStubs()
        .blockingStub()
        .withDeadlineAfter(DESCRIBE_SECONDS, TimeUnit.SECONDS)
        .getWorkflowExecutionHistory(
            GetWorkflowExecutionHistoryRequest.newBuilder()
                .setNamespace(client.getOptions().getNamespace())
                .setExecution(
                    WorkflowExecution.newBuilder()
                        .setWorkflowId(SwitchesWorkflow.ID)
                        .setRunId(execution.runId()))
                .setMaximumPageSize(1)
                .build())
        .getHistory()
        .getEvents(0)
        .getVersion();
  }

  private void update(String name, String id, Object argument) {
    UpdateOptions<Answer> options =
        UpdateOptions.newBuilder(Answer.class)
            .setUpdateName(name)
            .setUpdateId(id)
            .setWaitForStage(WorkflowUpdateStage.COMPLETED)
            .build();
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    try (Context.CancellableContext bounded =
        Context.current().withDeadlineAfter(UPDATE_SECONDS, TimeUnit.SECONDS, timer)) {
      bounded.run(() ->
          client
              .newUntypedWorkflowStub(SwitchesWorkflow.ID)
              .startUpdate(options, argument)
              .getResult());
    } finally {
      timer.shutdownNow();
    }
  }
}
