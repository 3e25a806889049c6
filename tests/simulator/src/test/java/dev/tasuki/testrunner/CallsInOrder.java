package dev.tasuki.testrunner;

import io.temporal.common.Priority;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkflowOutboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowOutboundCallsInterceptorBase;
import io.temporal.workflow.Promise;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps activities and timers in the order of their starts. The test server reorders activities of
 * equal priority, and timers that are due in the same millisecond.
 */
final class CallsInOrder extends WorkerInterceptorBase {
  private final AtomicInteger calls = new AtomicInteger();

  @Override
  public WorkflowInboundCallsInterceptor interceptWorkflow(WorkflowInboundCallsInterceptor next) {
    return new WorkflowInboundCallsInterceptorBase(next) {
      @Override
      public void init(WorkflowOutboundCallsInterceptor outbound) {
        super.init(new Numbering(outbound));
      }
    };
  }

  private final class Numbering extends WorkflowOutboundCallsInterceptorBase {
    private long task;
    private int timersOfTask;

    Numbering(WorkflowOutboundCallsInterceptor next) {
      super(next);
    }

    @Override
    public Promise<Void> newTimer(Duration duration, TimerOptions options) {
      long now = Workflow.getInfo().getHistoryLength();
      timersOfTask = now == task ? timersOfTask + 1 : 0;
      task = now;
      return super.newTimer(duration.plusMillis(timersOfTask), options);
    }

    @Override
    public <R> ActivityOutput<R> executeActivity(ActivityInput<R> call) {
      Priority place = Priority.newBuilder().setPriorityKey(calls.incrementAndGet()).build();
      return super.executeActivity(
          new ActivityInput<>(
              call.getActivityName(),
              call.getResultClass(),
              call.getResultType(),
              call.getArgs(),
              call.getOptions().toBuilder().setPriority(place).build(),
              call.getHeader()));
    }
  }
}
