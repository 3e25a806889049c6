package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import java.util.List;
import java.util.Set;

/** Checks that an enum value is compared only with its possible values. */
final class WordsExist implements ExpressionRule {
  private static final Set<String> COMPARISONS = Set.of("_==_", "_!=_", "@in");

  @Override
  public void check(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types) {
    if (part instanceof ExpressionTree.Call call && COMPARISONS.contains(call.function())) {
      ExpressionTree left = call.arguments().getFirst();
      ExpressionTree right = call.arguments().get(1);
      compared(expression, left, right, types);
      if (!call.function().equals("@in")) {
        compared(expression, right, left, types);
      }
    }
  }

  private static void compared(
      WrittenExpression expression,
      ExpressionTree value,
      ExpressionTree with,
      CloserTypes.Seen types) {
    List<ExpressionTree> written =
        with instanceof ExpressionTree.Items items ? items.items() : List.of(with);
    if (written.stream().noneMatch(ExpressionTree.Constant.class::isInstance)) {
      return;
    }
    List<String> words = expression.subject().words().of(expression.scope(), value, types);
    for (ExpressionTree one : written) {
      if (!words.isEmpty()
          && one instanceof ExpressionTree.Constant constant
          && constant.value() instanceof String word
          && !word.isEmpty()
          && !words.contains(word)) {
        expression.warning(
            RunbookError.VALUE_OUT_OF_BOUNDS,
            one,
            Text.of(
                "comparison.word-unknown",
                value
                    .path()
                    .map(path -> Text.of("subject.quoted", path))
                    .orElse(Text.of("subject.this")),
                word),
            NearestName.hint(word, words, Text.of("known.words"))
                .orElse(Text.of("comparison.word-unknown.hint")));
      }
    }
  }
}
