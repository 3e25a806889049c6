package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;

/** The items of loops, which a gate around a loop may need before the loop is entered. */
public final class LoopItems {
  private static final int FEW = 5;

  private LoopItems() {}

  /** Whether a loop has so many items that users see counts and samples in place of each. */
  public static boolean areMany(Node loop) {
    return loop.step instanceof Step.Loop && loop.children.size() > FEW;
  }

  public static List<Object> evaluate(Run run, Node node, Step.Loop loop) {
    Object list = Expressions.needed(loop.in(), run.scope.of(node));
    if (list instanceof List<?> items) {
      List<Object> all = items.stream().map(Kept::write).toList();
      return run.start
          .body()
          .rerun()
          .filter(_ -> !node.aside())
          .map(it -> failedOf(run, node, all, it))
          .orElse(all);
    }
    throw new RunbookException(
        RunbookError.EXPRESSION_INVALID,
        Text.of("loop.gives-no-list", Run.cut(loop.in().text(), 200)));
  }

  /**
   * Makes the items known before the loop is entered, for a gate around it.
   *
   * @throws RunbookException when the list has no value
   */
  public static void foresee(Run run, Node node) {
    Step.Loop loop = (Step.Loop) node.step;
    if (!run.step(node).inside.entered()) {
      List<Object> items = evaluate(run, node, loop);
      set(run, node, items.size() > loop.max() ? List.of() : items);
    }
  }

  public static void set(Run run, Node node, List<Object> items) {
    StepMemory step = run.step(node);
    if (!step.loop.items().map(items::equals).orElse(false)) {
      step.loop.setItems(items);
      run.tree.items(node);
    }
  }

  private static List<Object> failedOf(Run run, Node loop, List<Object> all, Rerun rerun) {
    String name = nameInRerun(run, loop);
    if (rerun.loops().containsKey(name) && !rerun.limits(all)) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS, Text.of("rerun.items-gone", rerun.of()));
    }
    return rerun.select(valuesAround(run, loop), all);
  }

  /** An item in its stored form. */
  public static Object value(Run run, Node item) {
    return run.step(item.around().orElseThrow()).loop.items().orElseThrow().get(item.part);
  }

  /** The values of the items that enclose a loop, the outermost last. */
  public static List<Object> valuesAround(Run run, Node loop) {
    return loop.items().stream().map(item -> value(run, item)).toList();
  }

  /** Whether this step may have changed something, by itself or as a child run. */
  public static boolean hasRun(Run run, Node node) {
    return node.step instanceof Step.Run
        ? run.step(node).calls.total() > 0
        : run.tree.changes(node) && run.step(node).mayHaveChanged();
  }

  /** As in {@link Rerun#loops}. */
  public static String nameInRerun(Run run, Node loop) {
    return run.reference.runbook() + " " + loop.path;
  }
}
