package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.ChangeList;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.TimedMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says in the result of a run which timed changes it has undone. */
record TimedResult(Run run) {
  private static final int MOST_NAMED = 5;

  RunResult addedTo(RunResult result, RunMemory.Ending ending) {
    Optional<TimedMemory> ended = run.memory.timed().filter(TimedMemory::isUp);
    if (ended.isEmpty() || ending.undo() || ending.stop()) {
      return result;
    }
    TimedMemory timed = ended.get();
    List<Node> restored = changes(timed, UndoState.UNDONE);
    List<Node> kept = changes(timed, UndoState.REGISTERED);
    List<Text> parts = new ArrayList<>();
    parts.add(timed.endedEarly().orElseGet(() -> Text.of("timed.up")));
    name("timed.restored", restored.stream().filter(this::undoHasActed)).ifPresent(parts::add);
    name("timed.nothing-found", restored.stream().filter(it -> !undoHasActed(it)))
        .ifPresent(parts::add);
    name("timed.kept", kept.stream()).ifPresent(parts::add);
    if (!result.message().equals(Text.of("ending.all-done"))) {
      parts.add(result.message());
    }
    boolean incomplete =
        ending.outcome() == RunState.DONE && (timed.hasCutShort() || !kept.isEmpty());
    return new RunResult(
        Text.join(" ", parts), incomplete ? Optional.of(RunState.INCOMPLETE) : result.caveat());
  }

  private List<Node> changes(TimedMemory timed, UndoState state) {
    Node gate = run.tree.node(timed.gate());
    return run.changes.all().stream()
        .filter(it -> it.undo() == state && it.node().inside(gate))
        .map(ChangeList.ChangedStep::node)
        .toList();
  }

  /** An undo finds nothing to do if somebody has removed, or edited, what the change had added. */
  private boolean undoHasActed(Node change) {
    return change.undo.stream()
        .flatMap(it -> it.withInner().stream())
        .anyMatch(it -> run.step(it).mayHaveChanged());
  }

  private Optional<Text> name(String key, Stream<Node> changes) {
    List<String> names = changes.map(it -> Run.cut(run.templates.label(it), 60)).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(Text.of(key, ShortList.inWords(names, MOST_NAMED)));
  }
}
