package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;

/** Runs the children of a step, in sequence or in parallel. */
final class StepLists {
  private final Run run;

  StepLists(Run run) {
    this.run = run;
  }

  /**
   * Runs the steps in order, and returns whether all have ended. In an undo, {@code finally} or
   * guard, a failure ends the whole list.
   */
  boolean advance(Node node, List<Node> steps, Walk walk) {
    StepMemory step = run.step(node);
    while (step.inside.cursor() < steps.size()) {
      Node child = steps.get(step.inside.cursor());
      boolean over = walk.advance(child);
      if (step.over()) {
        return false;
      }
      if (!over || !run.goesOn(node)) {
        return false;
      }
      if (failsWith(node, child)) {
        return false;
      }
      step.inside.advance();
    }
    return true;
  }

  /** Advances all branches, and returns whether all have ended. A held one stops no other. */
  boolean advanceTogether(Node node, Walk walk) {
    boolean all = true;
    for (Node branch : node.children) {
      all &= walk.advance(branch);
      if (run.step(node).over() || !run.goesOn(node)) {
        return false;
      }
    }
    return all && survives(node);
  }

  /** Returns true, unless a child's failure propagates; then it ends the step with that failure. */
  boolean survives(Node node) {
    for (Node child : node.children) {
      if (failsWith(node, child)) {
        return false;
      }
    }
    return true;
  }

  private boolean failsWith(Node node, Node child) {
    if (!failsAside(child)) {
      return false;
    }
    StepMemory failed = run.step(child);
    failed.error().ifPresentOrElse(run.step(node)::reportError, run.step(node)::clearError);
    run.over(node, failed.state(), failed.detail());
    return true;
  }

  /** Whether this step's failure ends the undo, {@code finally} or guard that contains it. */
  private boolean failsAside(Node child) {
    if (!child.aside() || child.step.head().onFailure() == OnFailure.CONTINUE) {
      return false;
    }
    return switch (run.step(child).state()) {
      case FAILED, DENIED, UNKNOWN -> true;
      case TIMED_OUT -> run.step(child).error().isPresent();
      case PENDING, WAITING, RUNNING, DONE, SKIPPED, HELD, NOT_RUN -> false;
    };
  }
}
