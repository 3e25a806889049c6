package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.expression.PhraseTexts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;

/** A {@code fill} has a value for each place of its phrase. */
final class PlacesFilled implements ExpressionRule {
  @Override
  public void check(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types) {
    if (part instanceof ExpressionTree.Call call
        && call.function().equals("fill")
        && call.arguments().getFirst() instanceof ExpressionTree.Constant first
        && first.value() instanceof String phrase) {
      for (String place : PhraseTexts.places(phrase).tailSet("{" + (call.arguments().size() - 1))) {
        expression.warning(
            RunbookError.EXPRESSION_INVALID,
            first,
            Text.of("fill.value-missing", place),
            Text.of("fill.value-missing.hint"));
      }
    }
  }
}
