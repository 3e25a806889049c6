package dev.tasuki.workflows.interpreter.undo;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.StepTree;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Optional;

/** Prepares the steps of an undo or a {@code finally} to run again. */
record Restarts(RunMemory memory, StepTree tree) {
  /** Rewinds a step and all steps inside it, for example to undo an earlier try of the change. */
  void fromTheBeginning(Node node) {
    StepMemory step = rewind(node);
    if (memory.follows(RuleChange.ROLLBACK_RESUMES_WHERE_IT_FAILED)) {
      step.inside.forgetEntry();
      step.loop.park(false);
      if (step.tries.began()) {
        step.resets.askAgain();
      }
      step.tries.forget();
      step.inputs.continueFrom(Optional.empty());
    }
    node.children.forEach(this::fromTheBeginning);
  }

  /**
   * Rewinds a list after a failure, and returns the index to resume at. No successful change runs
   * again. The reads since the last change do, because a failed check depends on them.
   */
  int resume(List<Node> steps, int failed) {
    if (!memory.follows(RuleChange.ROLLBACK_RESUMES_WHERE_IT_FAILED)) {
      fromTheBeginning(steps.get(failed));
      return failed;
    }
    int from = failed;
    while (from > 0 && !hasActed(steps.get(failed)) && !hasActed(steps.get(from - 1))) {
      from--;
    }
    steps.subList(from, steps.size()).forEach(this::resume);
    return from;
  }

  private void resume(Node node) {
    if (!hasActed(node)) {
      fromTheBeginning(node);
      return;
    }
    StepMemory step = rewind(node);

    List<Node> inside =
        node.children.stream()
            .filter(it -> !(node.step instanceof Step.Choose) || it.part == step.inside.chosen())
            .toList();
    List<Node> open = inside.stream().filter(it -> !tree.isSettled(it)).toList();
    if (node.step instanceof Step.Loop || node.step instanceof Step.Parallel) {
      open.forEach(this::resumeBranch);
    } else if (!open.isEmpty()) {
      step.inside.resumeAt(resume(inside, inside.indexOf(open.getFirst())));
    }
  }

  /** A loop item that had begun waits for its turn again. */
  private void resumeBranch(Node branch) {
    StepMemory step = tree.step(branch);
    boolean begunItem = branch.item() && step.inside.entered();
    resume(branch);
    if (begunItem) {
      step.inside.enter();
    }
    step.loop.park(begunItem);
  }

  /** Whether the step, or one inside it, has made a change, run a child or asked a user. */
  private boolean hasActed(Node node) {
    StepMemory step = tree.step(node);
    return (tree.changes(node) && step.tries.began())
        || (node.step instanceof Step.Run && step.calls.total() > 0)
        || (node.step instanceof Step.Ask && step.state() == StepState.DONE)
        || node.children.stream().anyMatch(this::hasActed);
  }

  private StepMemory rewind(Node node) {
    StepMemory step = tree.step(node);
    step.backToStart();
    step.clearError();
    step.holds.close();
    step.inside.resumeAt(0);
    step.loop.restart();
    step.newGroup();

    return step;
  }
}
