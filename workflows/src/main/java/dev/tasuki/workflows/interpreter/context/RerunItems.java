package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.LoopMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The part of a loop's list that a rerun takes, and the part that it leaves out. */
record RerunItems(Run run, Node loop) {
  /**
   * Selects from the whole list. Outside a rerun, and in a cleanup, it takes all items.
   *
   * @throws RunbookException if the list has none of the loop's unfinished items
   */
  List<Object> taken(List<Object> all) {
    Optional<Rerun> rerun = run.start.body().rerun().filter(_ -> !loop.aside());
    if (rerun.isEmpty()) {
      return all;
    }
    Node outermost = loop.items().isEmpty() ? loop : loop.items().getLast().around().orElseThrow();
    if (rerun.get().notBegun().contains(LoopItems.nameInRerun(run, outermost))) {
      return rerun.get().withoutUnknown(all);
    }
    if (rerun.get().loops().containsKey(LoopItems.nameInRerun(run, loop))
        && !rerun.get().limits(all)) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS, Text.of("rerun.items-gone", rerun.get().of()));
    }
    return rerun.get().select(LoopItems.valuesAround(run, loop), all);
  }

  /** Describes what an outermost loop leaves out; empty if that is nothing. */
  Optional<LoopMemory.Selection> selection(List<Object> all) {
    Rerun rerun = run.start.body().rerun().orElseThrow();
    List<Object> taken = taken(all);
    List<Object> known = rerun.withoutUnknown(all);
    List<Object> unknown = without(all, known);
    List<Object> others = without(known, taken);
    int gone = rerun.missing(LoopItems.nameInRerun(run, loop), all);
    List<Text> leftOut = new ArrayList<>();
    if (!unknown.isEmpty()) {
      leftOut.add(Text.of("rerun.left-unknown", unknown.size(), LoopItems.names(unknown)));
    }
    if (gone > 0) {
      leftOut.add(Text.of("rerun.left-gone", gone));
    }
    if (!others.isEmpty()) {
      leftOut.add(Text.of("rerun.left-done", others.size(), LoopItems.names(others)));
    }
    return leftOut.isEmpty()
        ? Optional.empty()
        : Optional.of(new LoopMemory.Selection(all.size(), unknown.size() + gone, leftOut));
  }

  private static List<Object> without(List<Object> items, List<Object> others) {
    return items.stream().filter(it -> !others.contains(it)).toList();
  }
}
