package dev.tasuki.worker;

import dev.tasuki.activity.EngineActivity;
import dev.tasuki.attempt.ActivityNames;
import dev.tasuki.attempt.LockAnswer;
import dev.tasuki.attempt.LockRequest;
import dev.tasuki.lock.LockState;
import dev.tasuki.lock.LockWorkflow;
import dev.tasuki.message.ShortText;
import dev.tasuki.record.WorkflowIds;
import dev.tasuki.workflow.TaskQueues;
import io.grpc.Status;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;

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

  /** Repeated after a lost answer it is the same request. */
  @Override
  public LockAnswer run(LockRequest request) {
    WorkflowStub lock =
        client.newUntypedWorkflowStub(
            LockWorkflow.TYPE,
            WorkflowOptions.newBuilder()
                .setWorkflowId(idOf(request.key()))
                .setTaskQueue(TaskQueues.DEFAULT)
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
