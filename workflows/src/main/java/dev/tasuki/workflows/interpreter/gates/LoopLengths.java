package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import java.util.List;

/**
 * Finds a loop under a gate that is certain to fail, because of the length or the items of its
 * list.
 */
record LoopLengths(Run run) {
  /**
   * Checks the steps that are still to come, and their cleanups.
   *
   * @throws RunbookException {@code VALUE_OUT_OF_BOUNDS}
   */
  void check(List<Node> ahead) {
    for (Node node : ahead) {
      if (node.step instanceof Step.Loop loop
          && !run.step(node).inside.entered()
          && (run.step(node).loop.items().isPresent() || isKnown(node, loop))) {
        checkList(node, loop);
        LoopItems.requireDistinct(run, node, items(node, loop));
      }
      node.undo.forEach(this::checkCleanup);
      node.lastly.forEach(this::checkCleanup);
    }
  }

  /** Checks, without side effects, the loops that a request under older rules has left out. */
  void checkLeftOutOf(Node gate) {
    for (Node node :
        run.tree.inOrder(
            run.memory.steps(),
            step -> !step.over() && step.loop.items().filter(List::isEmpty).isPresent())) {
      if (node.inside(gate) && node.step instanceof Step.Loop loop) {
        checkList(node, loop);
      }
    }
  }

  private void checkCleanup(Node node) {
    check(List.of(node));
    node.children.forEach(this::checkCleanup);
    if (node.step instanceof Step.Loop) {
      node.placed.inside().forEach(inner -> checkWithoutItems(node, inner));
    }
  }

  /** A loop in a cleanup has no items yet, so only constant lists inside it can be checked. */
  private void checkWithoutItems(Node outer, PlacedStep placed) {
    if (placed.step() instanceof Step.Loop loop && StepBindings.read(loop.in()).isEmpty()) {
      checkList(outer, loop);
    }
    placed.inside().forEach(inner -> checkWithoutItems(outer, inner));
  }

  private boolean isKnown(Node node, Step.Loop loop) {
    return StepBindings.read(loop.in()).isEmpty() || run.scope.isSettled(node, loop.in());
  }

  private void checkList(Node reader, Step.Loop loop) {
    int length = items(reader, loop).size();
    if (length > loop.max() && loop.head().onFailure() != OnFailure.CONTINUE) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          Text.of("loop.too-long-for-gate", loop.name(), length, loop.max()));
    }
  }

  private List<Object> items(Node reader, Step.Loop loop) {
    try {
      return LoopItems.evaluate(run, reader, loop);
    } catch (RunbookException e) {
      // The list of an undo may have no value before its change has run.
      return List.of();
    }
  }
}
