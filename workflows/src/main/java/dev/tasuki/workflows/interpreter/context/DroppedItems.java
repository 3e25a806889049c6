package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.LoopMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.Optional;

/**
 * Loop items whose remaining steps are left out, after a tolerated failure or a responder's
 * command. Steps that are under way still end by themselves, and every {@code finally} still runs.
 */
public record DroppedItems(Run run) {

  /** Whether a loop around this failed step tolerates the failure. If so, its item is dropped. */
  public boolean tolerates(Node node) {
    if (node.aside() || run.step(node).tries.unknown()) {
      return false;
    }
    if (around(node).isPresent()) {
      return true;
    }
    for (Node item : node.items()) {
      Node loop = item.around().orElseThrow();
      if (((Step.Loop) loop.step).tolerate().isPresent()) {
        LoopMemory counted = run.step(loop).loop;
        if (counted.tolerated() >= ((Step.Loop) loop.step).tolerated(loop.children.size())) {
          return false;
        }
        counted.tolerateOne();
        run.step(item).loop.drop(LoopMemory.Dropped.TOLERATED);
        return true;
      }
    }
    return false;
  }

  /** Ends a step of a dropped item instead of beginning it, and returns whether it has. */
  public boolean leavesOut(Node node) {
    StepMemory step = run.step(node);
    boolean mustEnd =
        step.tries.unknown()
            || (node.step instanceof Step.Composite && step.time.started().isPresent());
    if (mustEnd || around(node).isEmpty()) {
      return false;
    }
    run.over(
        node,
        step.mayHaveChanged() ? StepState.FAILED : StepState.SKIPPED,
        isSkippedBeforeItsTurn(node) ? step.detail() : Text.of("item.left-out"));
    return true;
  }

  /** Whether this is an item that a responder skipped while it was waiting. */
  public boolean isSkippedBeforeItsTurn(Node node) {
    StepMemory step = run.step(node);
    return step.loop.dropped().isPresent()
        && step.holds.skippedBy().isPresent()
        && step.holds.count() == 0;
  }

  /** The state of a group in a dropped item, or of that item, once its steps have ended. */
  public Optional<StepState> end(Node group) {
    return around(group)
        .map(item ->
            run.step(item).loop.dropped().orElseThrow() == LoopMemory.Dropped.TOLERATED
                ? StepState.FAILED
                : StepState.SKIPPED);
  }

  /** The dropped item that is or encloses this step. */
  public Optional<Node> around(Node node) {
    for (Node at = node; at.parent.isPresent(); at = at.parent.get()) {
      if (at.item() && run.step(at).loop.dropped().isPresent()) {
        return Optional.of(at);
      }
    }
    return Optional.empty();
  }
}
