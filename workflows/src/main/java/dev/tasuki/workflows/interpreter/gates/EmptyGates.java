package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.SystemChanges;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.List;

/**
 * Finds a gate that has nothing to ask about, because its loops are empty. Such a gate is not
 * passed, so a change that runs inside it after all still requests an approval.
 */
record EmptyGates(Run run, Approvals approvals) {
  boolean includes(Node gate) {
    if (!run.memory.follows(RuleChange.LOOPS_SAY_WHAT_THEY_COVER)
        || gate.withInner().stream().noneMatch(it -> it.step instanceof Step.Loop)) {
      return false;
    }
    try {
      List<Node> ahead = approvals.inside(gate);
      return ahead.stream()
              .anyMatch(it ->
                  isEmptyLoop(it) && (it == gate || SystemChanges.inside(run.runbook, it.placed)))
          && ahead.stream().noneMatch(this::needsApproval);
    } catch (RunbookException e) {
      // Preparing the request meets the same error, and holds the gate for it.
      return false;
    }
  }

  /** A list that is too long has no items in a request either. */
  private boolean isEmptyLoop(Node node) {
    return node.step instanceof Step.Loop loop
        && run.step(node).loop.items().filter(List::isEmpty).isPresent()
        && LoopItems.evaluate(run, node, loop).isEmpty();
  }

  private boolean needsApproval(Node node) {
    return run.tree.approvable(node)
        || node.step instanceof Step.Run
        || (node.step instanceof Step.Loop && node.children.isEmpty() && !isEmptyLoop(node))
        || node.lastly.stream()
            .flatMap(it -> it.withInner().stream())
            .anyMatch(this::needsApproval);
  }
}
