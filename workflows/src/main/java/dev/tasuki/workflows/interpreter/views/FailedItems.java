package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the items on which a run can be run again. */
record FailedItems(Run run) {
  private static final int NAMED = 10;

  Rerun find() {
    ItemStates states = new ItemStates(run);
    SortedSet<String> loops = new TreeSet<>();
    SortedSet<String> failed = new TreeSet<>();
    SortedSet<String> unknown = new TreeSet<>();
    List<String> ran = new ArrayList<>();
    for (Node item : run.tree.body().stream().filter(Node::item).toList()) {
      ItemState state = states.of(item).state();
      boolean outermost = item.items().size() == 1;
      if (state == ItemState.UNKNOWN) {
        unknown.add(key(item));
      } else if (state.isFailure() || state == ItemState.SKIPPED) {
        failed.add(key(item));
        if (outermost) {
          loops.add(LoopItems.nameInRerun(run, item.around().orElseThrow()));
        }
        item.withInner().stream()
            .filter(
                it ->
                    run.tree.changes(it)
                        && it.items().getFirst() == item
                        && run.step(it).mayHaveChanged())
            .forEach(
                it ->
                    ran.add(run.templates.nameOrPath(item) + ": " + run.templates.shortLabel(it)));
      }
    }
    failed.removeAll(unknown);
    return new Rerun(
        run.reference.workflowId(),
        List.copyOf(loops),
        List.copyOf(failed),
        ran.subList(0, Math.min(ran.size(), NAMED)),
        ran.size(),
        unknown.size());
  }

  private String key(Node item) {
    return Rerun.key(
        run.step(item.around().orElseThrow()).loop.items().orElseThrow().get(item.part));
  }
}
