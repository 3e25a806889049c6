package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.workflows.interpreter.changes.Try;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.stream.Stream;

/**
 * The changes of a run, in the order in which they began. The rollback, the result, the views and
 * the journal's last entry read it. Each try is stored with its step.
 */
public record ChangeList(RunMemory memory, StepTree tree) {
  /** A step of the body that may have changed something, or a child run that has left changes. */
  public record ChangedStep(Node node, UndoState undo) {}

  /** One try of a {@link ChangedStep}. */
  public record ListedTry(Try values, Try.Sent sent, UndoState undo) {}

  public List<ChangedStep> all() {
    return among(memory.stack());
  }

  public List<ChangedStep> among(List<RunMemory.Undoable> entries) {
    return entries.stream()
        .filter(this::hasChanged)
        .map(it -> new ChangedStep(tree.node(it.path), it.state))
        .toList();
  }

  public boolean hasChanged(RunMemory.Undoable entry) {
    return entry.kind != RunMemory.Undoable.Kind.FINALLY
        && tree.step(tree.node(entry.path)).mayHaveChanged();
  }

  /** Lists the tries, oldest first. Those of earlier releases lack a send time and are omitted. */
  public List<ListedTry> tries(ChangedStep change) {
    StepMemory step = tree.step(change.node);
    UndoState waiting = change.undo == UndoState.NONE ? UndoState.NONE : UndoState.REGISTERED;
    return Stream.of(
            listed(step.tries.earlier(), waiting),
            listed(step.currentChange().stream().toList(), change.undo),
            listed(step.tries.undone(), UndoState.UNDONE))
        .flatMap(it -> it)
        .toList();
  }

  private static Stream<ListedTry> listed(List<Try> tries, UndoState undo) {
    return tries.stream()
        .flatMap(one -> one.sent().stream().map(it -> new ListedTry(one, it, undo)));
  }

  /** The paths of the changes that are not undone, also inside of child runs. */
  public List<String> remaining() {
    return all().stream()
        .filter(it -> it.undo != UndoState.UNDONE)
        .map(ChangedStep::node)
        .flatMap(node ->
            node.step instanceof Step.Run
                ? tree.step(node).child.left().stream().map(path -> node.path + "/" + path)
                : Stream.of(node.path))
        .toList();
  }

  /**
   * The paths of the changes that have an undo and are not undone, and of the steps whose {@code
   * finally} has not run.
   */
  public List<String> owed() {
    return memory.stack().stream()
        .filter(it -> it.state == UndoState.REGISTERED || it.state == UndoState.DEBT)
        .filter(it -> it.kind == RunMemory.Undoable.Kind.FINALLY || hasChanged(it))
        .map(it -> it.path)
        .toList();
  }

  /** The paths of the undo and {@code finally} steps that may have changed something. */
  public List<String> ofCleanups() {
    return tree
        .inOrder(memory.steps(), step -> step.calls.total() > 0 || step.mayHaveChanged())
        .stream()
        .filter(Node::unwinding)
        .filter(it ->
            it.step instanceof Step.Run || (tree.changes(it) && tree.step(it).mayHaveChanged()))
        .map(it -> it.path)
        .toList();
  }

  /** A child reports only the changes that it could have undone, so it may have left others. */
  public boolean hasChildren() {
    return memory.stack().stream().anyMatch(it -> it.kind == RunMemory.Undoable.Kind.CHILD);
  }
}
