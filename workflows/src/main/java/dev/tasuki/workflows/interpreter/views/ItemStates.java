package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says how a loop item stands, and what it has reported. */
final class ItemStates {
  private static final int LONGEST_DETAIL = 200;

  private final Run run;
  private final Map<String, UndoState> undos = new LinkedHashMap<>();

  /**
   * How an item stands.
   *
   * @param step the one that has decided this
   */
  record Standing(Node item, ItemState state, Node step) {}

  ItemStates(Run run) {
    this.run = run;
    for (RunMemory.Undoable entry : run.memory.stack()) {
      if (run.changes.hasChanged(entry)) {
        undos.put(entry.path, entry.state);
      }
    }
  }

  Standing of(Node item) {
    List<Node> steps = item.withInner();
    Standing worst = new Standing(item, ofWhole(item, steps), item);
    // The step that has failed comes after the groups that have failed with it.
    for (Node node : steps) {
      Optional<ItemState> own = problem(node);
      if (own.isPresent() && own.get().compareTo(worst.state) <= 0) {
        worst = new Standing(item, own.get(), node);
      }
    }
    return worst;
  }

  private ItemState ofWhole(Node item, List<Node> steps) {
    StepMemory step = run.step(item);
    List<UndoState> undone =
        steps.stream().flatMap(it -> Stream.ofNullable(undos.get(it.path))).toList();
    if (undone.contains(UndoState.RUNNING)) {
      return ItemState.RUNNING;
    }
    if (!undone.isEmpty() && undone.stream().allMatch(UndoState.UNDONE::equals)) {
      return ItemState.UNDONE;
    }
    if (step.state() == StepState.DONE) {
      return ItemState.DONE;
    }
    if (step.over() && step.state() != StepState.NOT_RUN) {
      return ItemState.SKIPPED;
    }
    boolean works =
        steps.stream()
            .anyMatch(it -> it.children.isEmpty() && run.step(it).state() == StepState.RUNNING);
    return works ? ItemState.RUNNING : ItemState.WAITING;
  }

  private Optional<ItemState> problem(Node node) {
    StepMemory step = run.step(node);
    if (step.tries.unknown()
        || (step.over()
            && step.error().equals(Optional.of(RunbookError.OUTCOME_UNKNOWN))
            && step.state() != StepState.DONE)) {
      return Optional.of(ItemState.UNKNOWN);
    }
    if (undos.get(node.path) == UndoState.DEBT) {
      return Optional.of(ItemState.FAILED);
    }
    if (step.holds.skippedBy().isPresent()) {
      return Optional.of(ItemState.SKIPPED);
    }
    if (!hasFailed(node, step)) {
      return Optional.empty();
    }
    boolean unreached =
        step.error().equals(Optional.of(RunbookError.TARGET_UNSENT)) && !step.mayHaveChanged();
    return Optional.of(unreached ? ItemState.UNREACHABLE : ItemState.FAILED);
  }

  /** An optional read that has failed does not fail its item, but a script or a change does. */
  private boolean hasFailed(Node node, StepMemory step) {
    if (step.holds.current().isPresent()) {
      return List.of(Hold.Kind.STEP, Hold.Kind.GROUP).contains(step.holds.current().get().kind());
    }
    if (step.phase() instanceof StepPhase.Holding) {
      // A rollback has closed its hold.
      return true;
    }
    boolean counts =
        run.tree.approvable(node)
            || node.step instanceof Step.Run
            || node.step.head().onFailure() != OnFailure.CONTINUE;
    boolean own =
        node.step instanceof Step.Leaf
            || step.state() != StepState.FAILED
            || node.children.stream().noneMatch(it -> run.step(it).state().bad());
    return step.over() && step.state().bad() && counts && own;
  }

  /** The item's failure, or the output of its last script. */
  Text detail(Standing standing) {
    if (standing.step != standing.item || run.dropped.isSkippedBeforeItsTurn(standing.item)) {
      Text why = run.step(standing.step).detail();
      return undos.get(standing.step.path) == UndoState.DEBT ? failedUndo(standing.step) : why;
    }
    if (standing.state != ItemState.DONE) {
      return Text.EMPTY;
    }
    for (Node node : standing.item.withInner().reversed()) {
      if (run.tree.script(node)
          && run.step(node).result.output().map(it -> it.get("stdout")).orElse(null)
              instanceof String output
          && !output.isBlank()) {
        return Text.literal(output.strip());
      }
    }
    return Text.EMPTY;
  }

  private Text failedUndo(Node change) {
    return change.undo.stream()
        .map(run::step)
        .filter(it -> it.error().isPresent())
        .map(it -> it.detail().argumentOf("run.undo-failed", 1).orElse(it.detail()))
        .findFirst()
        .map(why -> Text.join(": ", Text.of("view.undo.debt"), why))
        .orElse(Text.of("view.undo.debt"));
  }

  static Text shortened(Text detail) {
    return detail.oneLine().cut(LONGEST_DETAIL);
  }
}
