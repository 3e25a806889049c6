package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The items of loops, which a gate around a loop may need before the loop is entered. */
public final class LoopItems {
  private static final int FEW = 5;
  private static final int LONGEST_NAME = 60;

  private LoopItems() {}

  /** Whether a loop has so many items that users see counts and samples in place of each. */
  public static boolean areMany(Node loop) {
    return loop.step instanceof Step.Loop && loop.children.size() > FEW;
  }

  /** The items that the loop takes. In a rerun, they may be only a part of its list. */
  public static List<Object> evaluate(Run run, Node node, Step.Loop loop) {
    return new RerunItems(run, node).taken(listed(run, node, loop));
  }

  private static List<Object> listed(Run run, Node node, Step.Loop loop) {
    Object list = Expressions.needed(loop.in(), run.scope.of(node));
    if (list instanceof List<?> items) {
      return items.stream().map(Kept::write).toList();
    }
    throw new RunbookException(
        RunbookError.EXPRESSION_INVALID,
        Text.of("loop.gives-no-list", Run.cut(loop.in().text(), 200)));
  }

  /**
   * Refuses equal items in a loop that changes things. A cleanup has to run in any case.
   *
   * @throws RunbookException {@code VALUE_OUT_OF_BOUNDS}
   */
  public static void requireDistinct(Run run, Node node, List<Object> items) {
    Step.Loop loop = (Step.Loop) node.step;
    if (!run.memory.follows(RuleChange.EQUAL_ITEMS_ARE_REFUSED)
        || loop.repeats().isPresent()
        || node.aside()
        || run.start.body().mode() == Mode.DIAGNOSE) {
      return;
    }
    Set<String> seen = new TreeSet<>();
    List<Object> equal = items.stream().filter(it -> !seen.add(Json.write(it))).distinct().toList();
    if (!equal.isEmpty() && SystemChanges.inside(run.runbook, node.placed)) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS, Text.of("loop.equal-items", loop.name(), names(equal)));
    }
  }

  /** Names the first few of these items. */
  static Text names(List<Object> items) {
    List<String> names = new ArrayList<>();
    for (Object item : items) {
      String name = ValueText.nameOf(item);
      names.add(Run.cut(name.isBlank() ? Json.write(item) : name, LONGEST_NAME));
    }
    return ShortList.inWords(names, FEW);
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
    if (run.start.body().rerun().isPresent() && !node.aside() && node.items().isEmpty()) {
      step.loop.select(
          new RerunItems(run, node).selection(listed(run, node, (Step.Loop) node.step)));
    }
    if (!step.loop.items().map(items::equals).orElse(false)) {
      step.loop.setItems(items);
      run.tree.items(node);
    }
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
