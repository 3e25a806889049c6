package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.SystemChanges;
import dev.tasuki.workflows.interpreter.state.LoopMemory;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says in a run's result which of its loops were empty, or were limited to some of their items. */
record LoopCoverage(Run run) {
  private static final int MOST_NAMED = 3;

  /**
   * One remark for each such loop.
   *
   * @param hasChanged whether the run has changed a system
   */
  List<Text> remarks(boolean hasChanged) {
    List<Text> remarks = new ArrayList<>();
    for (Node loop : loops()) {
      String label = run.templates.label(loop);
      Optional<LoopMemory.Selection> selection = run.step(loop).loop.selection();
      if (selection.isPresent()) {
        remarks.add(
            Text.of("result.rerun", label, loop.children.size(), selection.get().listed())
                .then(Text.sentences(selection.get().leftOut())));
      } else if (loop.children.isEmpty() && isNews(loop, hasChanged)) {
        remarks.add(Text.of("result.empty-loop", label));
      }
    }
    return ShortList.ofTexts(remarks, MOST_NAMED);
  }

  /** Whether a rerun has left out items that are unfinished. */
  boolean leavesWork() {
    return loops().stream()
        .flatMap(it -> run.step(it).loop.selection().stream())
        .anyMatch(it -> it.unfinished() > 0);
  }

  /** A {@code finish} accounts for an empty loop, unless that is why nothing was changed. */
  private boolean isNews(Node loop, boolean hasChanged) {
    return run.memory.report.outputs().isPresent()
        || (!hasChanged && SystemChanges.inside(run.runbook, loop.placed));
  }

  private List<Node> loops() {
    return run.tree.body().stream()
        .filter(_ -> run.memory.follows(RuleChange.LOOPS_SAY_WHAT_THEY_COVER))
        .filter(it -> it.step instanceof Step.Loop && it.items().isEmpty())
        .filter(it -> run.step(it).inside.entered())
        .toList();
  }
}
