package dev.tasuki.runbook.outline;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.ExpressionTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Finds out whether a runbook reads certain fields of a step's result. Keeping a field, or passing
 * it out of a block, counts only if it is read under its new name.
 */
public record FieldUse(RunbookDefinition definition, Outline outline) {
  private static final String OWN_RESULT = "$result";
  private static final Set<String> UNWRAPS = Set.of("value", "orValue", "hasValue");

  /** Whether an expression reads one of these fields of the action's own output. */
  public boolean readsOutput(PlacedStep placed, List<String> fields) {
    Step.Action action = (Step.Action) placed.step();
    List<String> names =
        action.keep().isEmpty() ? fields : passedOn(action.keep(), OWN_RESULT, fields);
    List<String> awaited =
        action.until().stream()
            .flatMap(it -> Stream.concat(Stream.of(it.condition()), it.giveUp().stream()))
            .map(Expression::text)
            .toList();
    return reads(awaited, OWN_RESULT, names) || isRead(placed, names);
  }

  /** A cleanup does not deal with the result of a step of the body, since it runs too late. */
  private boolean isRead(PlacedStep step, List<String> fields) {
    Optional<PlacedStep> block = Outline.block(step);
    List<String> expressions =
        outline.placedSteps().stream()
            .filter(it -> Outline.block(it).equals(block))
            .filter(it -> step.unwinding() || !it.unwinding())
            .flatMap(it -> StepReads.expressions(it.step()).stream())
            .toList();
    String name = step.step().name();
    if (reads(expressions, name, fields)) {
      return true;
    }
    return block.isEmpty()
        ? !passedOn(definition.outputs(), name, fields).isEmpty()
        : isRead(block.get(), passedOn(((Step.Block) block.get().step()).outputs(), name, fields));
  }

  /** The names of the values that are computed from the fields, or are the whole result. */
  private static List<String> passedOn(
      SortedMap<String, Expression> values, String step, List<String> fields) {
    List<String> names = new ArrayList<>();
    values.forEach((name, value) -> {
      boolean whole =
          ExpressionTree.written(value.text()).filter(it -> stepOf(it).equals(step)).isPresent();
      if ((whole && !fields.isEmpty()) || reads(List.of(value.text()), step, fields)) {
        names.add(name);
      }
    });
    return names;
  }

  /** Once the whole result is in a variable or a list, a field of any such value may be its own. */
  private static boolean reads(List<String> expressions, String step, List<String> fields) {
    List<ExpressionTree> trees =
        expressions.stream().flatMap(it -> ExpressionTree.written(it).stream()).toList();
    Set<String> owners =
        trees.stream().anyMatch(it -> takesWhole(it, step)) ? Set.of(step, "") : Set.of(step);
    return trees.stream()
        .anyMatch(tree ->
            tree.any(it ->
                it instanceof ExpressionTree.Field field
                    && fields.contains(field.name())
                    && owners.contains(stepOf(field.of()))));
  }

  private static boolean takesWhole(ExpressionTree tree, String step) {
    if (tree instanceof ExpressionTree.Field field && stepOf(field.of()).equals(step)) {
      return false;
    }
    if (stepOf(tree).equals(step)) {
      return !(tree instanceof ExpressionTree.Call call && call.function().equals("hasValue"));
    }
    return tree.inside().stream().anyMatch(it -> takesWhole(it, step));
  }

  /** The step whose result this is, also in an item of a loop's result; otherwise empty. */
  private static String stepOf(ExpressionTree tree) {
    return switch (tree) {
      case ExpressionTree.Name it when it.name().equals("result") -> OWN_RESULT;
      case ExpressionTree.Field it when isSteps(it.of()) -> it.name();
      case ExpressionTree.Call it when UNWRAPS.contains(it.function()) ->
          stepOf(it.arguments().getFirst());
      default -> "";
    };
  }

  private static boolean isSteps(ExpressionTree tree) {
    return tree instanceof ExpressionTree.Field field
        ? field.name().equals("steps")
        : tree.path().filter(it -> it.matches("\\.?steps")).isPresent();
  }
}
