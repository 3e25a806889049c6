package dev.tasuki.workflows.handler;

import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptorBase;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.DynamicWorkflow;
import io.temporal.workflow.Workflow;
import java.lang.reflect.Field;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps Tasuki's workflows alive when somebody cancels them in Temporal. Anybody who reaches
 * Temporal can do that, and it would erase a lock, a standing approval or an incident. A run takes
 * the request itself, and asks a member.
 */
public final class OutsideCancellations extends WorkerInterceptorBase {

  /**
   * Withdraws the request to cancel the current workflow. Returns false instead in the replay of a
   * history in which an earlier release has obeyed it.
   */
  public static boolean withdraw() {
    // Asking for the version lets other threads run, and one of them may end the workflow.
    setRequested(false);
    boolean withdrawn =
        Workflow.getVersion("cancellation-is-withdrawn", Workflow.DEFAULT_VERSION, 1) == 1;
    setRequested(!withdrawn);
    return withdrawn;
  }

  /**
   * While this private flag is set, the SDK closes the workflow as cancelled in place of its result
   * or its next execution. It has no method that clears it.
   */
  private static void setRequested(boolean requested) {
    try {
      Object context = field(Workflow.getInfo(), "context").get(Workflow.getInfo());
      Object state = field(context, "mutableState").get(context);
      field(state, "cancelRequested").setBoolean(state, requested);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("This version of Temporal's SDK keeps a cancellation elsewhere.", e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  @Override
  public WorkflowInboundCallsInterceptor interceptWorkflow(WorkflowInboundCallsInterceptor next) {
    return new WorkflowInboundCallsInterceptorBase(next) {
      @Override
      public WorkflowOutput execute(WorkflowInput input) {
        if (Workflow.getInstance() instanceof DynamicWorkflow) {
          return next.execute(input);
        }
        AtomicReference<WorkflowOutput> output = new AtomicReference<>();
        CancellationScope work =
            Workflow.newDetachedCancellationScope(() -> output.set(next.execute(input)));
        var _ =
            CancellationScope.current()
                .getCancellationRequest()
                .thenApply(reason -> ignore(work, reason));
        work.run();
        return Objects.requireNonNull(output.get());
      }
    };
  }

  private static boolean ignore(CancellationScope work, String reason) {
    boolean ignored = withdraw();
    if (ignored) {
      Workflow.getLogger(OutsideCancellations.class)
          .warn("{} was cancelled in Temporal, and goes on", Workflow.getInfo().getWorkflowId());
    } else {
      work.cancel(reason);
    }
    return ignored;
  }
}
