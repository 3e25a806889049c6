package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;

/** The items of loops, which a gate around a loop may need before the loop is entered. */
public final class LoopItems {
  private LoopItems() {}

  public static List<Object> evaluate(Run run, Node node, Step.Loop loop) {
    Object list = Expressions.needed(loop.in(), run.scope.of(node));
    if (list instanceof List<?> items) {
      return items.stream().map(Kept::write).toList();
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
}
