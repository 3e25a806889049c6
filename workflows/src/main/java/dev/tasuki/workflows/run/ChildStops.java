package dev.tasuki.workflows.run;

import dev.tasuki.workflows.handler.InWorkflow;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.SignalExternalWorkflowException;
import io.temporal.workflow.Workflow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tells children to end. A cancellation in Temporal would only make them ask a member. */
final class ChildStops {
  private final CallsAndTimers calls;

  /** The workflow ids of the children, by their calls. */
  private final SortedMap<String, String> children = new TreeMap<>();

  /** What is to be sent to the children that have not begun, by their calls. */
  private final SortedMap<String, List<RunOrder>> postponed = new TreeMap<>();

  ChildStops(CallsAndTimers calls) {
    this.calls = calls;
  }

  void ordered(RunOrder.StartChild child) {
    children.put(child.id(), child.start().workflowId());
    postponed.put(child.id(), new ArrayList<>());
  }

  /** Returns the orders that have waited for the child to begin. */
  List<RunOrder> begun(RunOrder.StartChild child) {
    return Objects.requireNonNull(postponed.remove(child.id()));
  }

  /** Cancels a call, which may be that of a child. */
  void cancel(RunOrder.CancelCall order) {
    String child = children.get(order.id());
    if (child == null || isReplayOfACancellation()) {
      calls.cancel(order.id());
    } else if (postponed.containsKey(order.id())) {
      postponed.get(order.id()).add(order);
    } else {
      InWorkflow.tell(child, RunOperations.CANCEL);
    }
  }

  /** Tells a child to end without a rollback. */
  void leave(RunOrder.LeaveChild order) {
    List<RunOrder> early = postponed.get(order.id());
    try {
      Workflow.newUntypedExternalWorkflowStub(order.workflowId())
          .signal(RunOperations.LEAVE, RunOperations.PARENT_ABORTED);
    } catch (SignalExternalWorkflowException | ApplicationFailure e) {
      if (isReplayOfACancellation()) {
        calls.cancel(order.id());
      } else if (postponed.containsKey(order.id())) {
        postponed.get(order.id()).add(order);
      } else if (early != null) {
        // It has begun meanwhile.
        leave(order);
      }
    }
  }

  private static boolean isReplayOfACancellation() {
    return Workflow.getVersion("children-are-told-to-end", Workflow.DEFAULT_VERSION, 1) != 1;
  }
}
