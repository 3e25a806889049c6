package dev.tasuki.runbook.check.expression;

import dev.tasuki.catalogue.answer.WholeObjects;
import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;

/** Nothing reads {@code metadata.managedFields}: with {@code .?} that would fail silently. */
final class RemovedFieldsUnread implements ExpressionRule {
  @Override
  public void check(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types) {
    if (part instanceof ExpressionTree.Field field
        && field.name().equals(WholeObjects.MANAGED_FIELDS)
        && field.of() instanceof ExpressionTree.Field holder
        && holder.name().equals("metadata")) {
      expression.warning(
          RunbookError.REFERENCE_UNKNOWN,
          field,
          Text.of("custom-resource.field-removed"),
          Text.of("custom-resource.field-removed.hint"));
    }
  }
}
