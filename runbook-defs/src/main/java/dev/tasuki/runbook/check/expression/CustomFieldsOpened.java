package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.expression.ExpressionTree.Reading;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.Optional;

/**
 * Fields of custom resources are read with {@code .?}: until their controller has written them they
 * are not there, and reading them fails the step.
 */
final class CustomFieldsOpened implements ExpressionRule {
  @Override
  public void check(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types) {
    if (part instanceof ExpressionTree.Field field && field.reading() != Reading.OPTIONAL) {
      unsure(field, types)
          .filter(unsure -> unsure.reading() == Reading.PLAIN)
          .filter(unsure -> !expression.asksFor(unsure))
          .ifPresent(unsure ->
              expression.warning(
                  RunbookError.REFERENCE_UNKNOWN,
                  unsure,
                  Text.of("custom-resource.field-may-be-absent", unsure.name()),
                  Text.of(
                      "custom-resource.field-may-be-absent.hint",
                      opened(field, unsure) + ".orValue(…)")));
    }
  }

  /** The innermost field of the path that may not be there. */
  private static Optional<ExpressionTree.Field> unsure(
      ExpressionTree.Field field, CloserTypes.Seen types) {
    if (field.of() instanceof ExpressionTree.Field inner) {
      Optional<ExpressionTree.Field> before = unsure(inner, types);
      if (before.isPresent()) {
        return before;
      }
    }
    return types.of(field.of()) instanceof ValueType.Structure structure
            && CloserTypes.isCustom(structure)
            && structure.fields().stream().noneMatch(one -> one.name().equals(field.name()))
        ? Optional.of(field)
        : Optional.empty();
  }

  /** The path with {@code .?} from the unsure field on. */
  private static String opened(ExpressionTree tree, ExpressionTree.Field from) {
    if (tree instanceof ExpressionTree.Field field) {
      boolean sure = !field.any(part -> part.equals(from));
      return opened(field.of(), from) + (sure ? "." : ".?") + field.name();
    }
    return tree.path().orElse("…");
  }
}
