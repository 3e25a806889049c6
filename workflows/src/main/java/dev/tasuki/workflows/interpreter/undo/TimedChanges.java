package dev.tasuki.workflows.interpreter.undo;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepTree;
import dev.tasuki.workflows.interpreter.context.ValuesLeft;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.TimedMemory;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the time of the changes under a gate with {@code for}. The clock starts with the first of
 * them. A run that has ended its steps waits for it, and one that has not is stopped by it. The
 * {@link Unwinder} then undoes those changes, and no others.
 */
public final class TimedChanges {
  private final Run run;
  private final ValuesLeft values;

  TimedChanges(Run run) {
    this.run = run;
    this.values = new ValuesLeft(run);
    values.register();
    run.receivers.timer(Purpose.TIME_LIMIT, _ -> expire());
  }

  /** Call it before each walk. */
  public void advance() {
    if (run.memory.timed().isEmpty() || run.memory.endsWithRollback() || run.memory.leaves()) {
      return;
    }
    TimedMemory timed = memory();
    if (timed.isUp()) {
      if (!run.memory.isEnding() && !run.paused()) {
        timed.cutShort();
        run.end(RunState.DONE, Text.of("timed.cut-short"), false);
      }
      return;
    }
    List<Node> changes = inEffect();
    changes.forEach(change -> values.read(timed, change));
    if (!timed.runs() && !changes.isEmpty()) {
      timed.start(run.now.truncatedTo(ChronoUnit.SECONDS));
      setTimer();
    }
  }

  private void expire() {
    if (inEffect().isEmpty()) {
      memory().restart();
    } else {
      memory().end(Optional.empty());
    }
  }

  public void extend(Duration by) {
    memory().extend(by);
    setTimer();
  }

  public void endEarly(Text why) {
    memory().end(Optional.of(why));
    dropTimer();
  }

  private void setTimer() {
    dropTimer();
    run.timer(
        StepTree.ROOT,
        Purpose.TIME_LIMIT,
        Duration.between(run.now, memory().until()),
        "the timed change stays until " + memory().until());
  }

  public void dropTimer() {
    run.dropTimers(Purpose.TIME_LIMIT, _ -> true);
  }

  /** Whether a run that is ending still has to wait for the time. */
  public boolean areAwaited() {
    return shown().isPresent();
  }

  /** Whether the entry is one of the changes, and their time is up. */
  boolean isDue(RunMemory.Undoable entry) {
    return covers(entry) && memory().isUp();
  }

  /** Whether approvers have agreed that the entry's undo will run. */
  boolean covers(RunMemory.Undoable entry) {
    return entry.kind == RunMemory.Undoable.Kind.UNDO
        && run.memory.timed().isPresent()
        && run.tree.node(entry.path).inside(gate());
  }

  private List<Node> inEffect() {
    return run.memory.stack().stream()
        .filter(it -> it.state == UndoState.REGISTERED && covers(it) && run.changes.hasChanged(it))
        .map(it -> run.tree.node(it.path))
        .toList();
  }

  /** The change, for as long as users can extend or end it. */
  public Optional<TimedChange> shown() {
    return run.memory
        .timed()
        .filter(it -> it.runs() && !run.memory.endsWithRollback() && !run.memory.leaves())
        .filter(_ -> !inEffect().isEmpty())
        .map(it ->
            new TimedChange(
                it.gate(), it.revision(), what(), it.until(), it.latest(), it.length()));
  }

  private String what() {
    return gate().step.head().title().isPresent()
        ? run.templates.label(gate())
        : Run.cut(run.gate(gate()).contents.ask(), 200);
  }

  private TimedMemory memory() {
    return run.memory.timed().orElseThrow();
  }

  private Node gate() {
    return run.tree.node(memory().gate());
  }
}
