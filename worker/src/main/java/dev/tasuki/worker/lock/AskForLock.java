package dev.tasuki.worker.lock;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.workflows.lock.LockMemo;
import dev.tasuki.workflows.lock.LockState;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.Status;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.util.Map;

/** Carries a run's request to the lock, and starts that if nobody has it. */
public final class AskForLock implements EngineActivity<LockRequest, LockAnswer> {
  /** Temporal takes 400 bytes. */
  private static final int SUMMARY = 100;

  private final WorkflowClient client;

  public AskForLock(WorkflowClient client) {
    this.client = client;
  }

  @Override
  public String name() {
    return ActivityNames.LOCK;
  }

  @Override
  public Class<LockRequest> input() {
    return LockRequest.class;
  }

  /** Idempotent: the lock recognizes a request that is retried after a lost response. */
  @Override
  public LockAnswer run(LockRequest request) {
    WorkflowStub lock =
        client.newUntypedWorkflowStub(
            LockWorkflow.TYPE,
            WorkflowOptions.newBuilder()
                .setWorkflowId(idOf(request.key()))
                .setTaskQueue(TaskQueues.DEFAULT)
                .setMemo(
                    request.restricted()
                        ? Map.of()
                        : Map.of(LockMemo.LIKELY_HOLDER, request.run().workflowId()))
                .setStaticSummary(ShortText.of("Lock " + request.key(), SUMMARY))
                .build());
    lock.signalWithStart(
        LockWorkflow.REQUEST, new Object[] {request}, new Object[] {LockState.free(request.key())});
    return new LockAnswer(request.key());
  }

  /** A lock that an earlier release holds under a longer id must not be granted a second time. */
  private String idOf(String key) {
    String whole = LockWorkflow.wholeIdOf(key);
    return WorkflowIds.fits(whole) || isOpen(whole) ? whole : LockWorkflow.idOf(key);
  }

  private boolean isOpen(String id) {
    try {
      return client.newUntypedWorkflowStub(id).describe().getStatus()
          == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING;
    } catch (RuntimeException e) {
      Status.Code code = Status.fromThrowable(e).getCode();
      if (code == Status.Code.NOT_FOUND || code == Status.Code.INVALID_ARGUMENT) {
        return false;
      }
      throw e;
    }
  }
}
