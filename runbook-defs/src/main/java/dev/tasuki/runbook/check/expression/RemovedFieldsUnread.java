package dev.tasuki.runbook.check.expression;

import dev.tasuki.catalogue.answer.WholeObjects;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.expression.ExpressionTree;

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
          "every read removes \"metadata.managedFields\", so it is never there",
          "read metadata.lastEdit.time and metadata.lastEdit.manager instead");
    }
  }
}
