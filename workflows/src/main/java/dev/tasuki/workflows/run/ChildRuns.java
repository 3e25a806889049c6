package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.Descent;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.api.enums.v1.ParentClosePolicy;
import io.temporal.common.SearchAttributes;
import io.temporal.failure.ApplicationFailure;
import io.temporal.failure.CanceledFailure;
import io.temporal.workflow.ChildWorkflowCancellationType;
import io.temporal.workflow.ChildWorkflowOptions;
import io.temporal.workflow.ChildWorkflowStub;
import io.temporal.workflow.Workflow;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs that runs start. */
public final class ChildRuns {
  private ChildRuns() {}

  /**
   * Starts a child in the current scope, and tells how it ended. It is found as its parent is.
   *
   * @param tags of the parent
   * @param begun is run once the child can be told something
   */
  static void begin(
      RunOrder.StartChild order,
      boolean announce,
      Optional<Lineage> parent,
      Optional<Descent> descent,
      Optional<RunTags> tags,
      Runnable begun,
      Consumer<Event> inbox) {
    StartRecord start = order.start();
    RunbookDefinition runbook = order.runbook().definition();
    Optional<RunTags> own = tags.map(of -> of.ofChild(runbook, start));
    ChildWorkflowStub child =
        Workflow.newUntypedChildWorkflowStub(
            runbook.id(),
            options(
                order,
                own.map(of -> of.attributes(RunState.RUNNING))
                    .orElseGet(() -> RunAttributes.of(runbook, start, ""))));
    RunInput input = RunInput.ofChild(order, announce, parent, own).with(descent);
    var _ =
        child
            .executeAsync(RunOutcome.class, input)
            .handle((outcome, failure) -> {
              if (order.await()) {
                inbox.accept(failure == null ? ended(order, outcome) : failed(order, failure));
              }
              return true;
            });
    var _ =
        child
            .getExecution()
            .handle((_, failure) -> {
              if (failure == null) {
                begun.run();
              }
              return true;
            });
    if (!order.await()) {
      var _ =
          child
              .getExecution()
              .handle((execution, failure) -> {
                inbox.accept(failure == null ? started(order) : failed(order, failure));
                return true;
              });
    }
  }

  /** What a parent hears of a child that it does not wait for. */
  public static Event started(RunOrder.StartChild order) {
    return ended(order, new RunOutcome(RunState.RUNNING, Text.EMPTY));
  }

  /** Temporal keeps no result of a cancelled child, however the child has ended. */
  public static Event cancelled(RunOrder.StartChild order) {
    return ended(order, new RunOutcome(RunState.ABORTED, Text.of("child.cancelled")));
  }

  public static Event ended(RunOrder.StartChild order, RunOutcome outcome) {
    return new Event.ChildEnded(
        order.id(),
        order.start().workflowId(),
        outcome.outcome(),
        outcome.messageText(),
        new TreeMap<>(outcome.outputs()),
        outcome.left(),
        outcome.altered().orElse(Alterations.NONE),
        outcome.caveat(),
        outcome.doubt());
  }

  public static Event failed(RunOrder.StartChild order, RuntimeException failure) {
    return switch (failure.getCause()) {
      case ApplicationFailure reported when reported.getDetails().getSize() > 0 ->
          ended(order, reported.getDetails().get(0, RunOutcome.class));
      case CanceledFailure _ -> cancelled(order);
      case null, default ->
          new Event.Failed(
              order.id(),
              CallFailure.reported(
                  RunbookError.CHILD_FAILED,
                  Text.of("child.ended-outside", CauseText.message(failure))));
    };
  }

  private static ChildWorkflowOptions options(
      RunOrder.StartChild order, SearchAttributes attributes) {
    StartRecord start = order.start();
    return ChildWorkflowOptions.newBuilder()
        .setWorkflowId(start.workflowId())
        .setTaskQueue(TaskQueues.DEFAULT)
        .setParentClosePolicy(
            order.await()
                ? ParentClosePolicy.PARENT_CLOSE_POLICY_REQUEST_CANCEL
                : ParentClosePolicy.PARENT_CLOSE_POLICY_ABANDON)
        .setCancellationType(ChildWorkflowCancellationType.WAIT_CANCELLATION_COMPLETED)
        .setWorkflowTaskTimeout(LargeRuns.taskTimeout(order.runbook().definition()))
        .setStaticSummary(order.summary())
        .setTypedSearchAttributes(attributes)
        .setMemo(RunMemo.of(order.runbook().definition(), start))
        .build();
  }
}
