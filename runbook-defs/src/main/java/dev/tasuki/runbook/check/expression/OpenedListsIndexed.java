package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.function.Predicate;

/**
 * Warns of {@code x.value()[0]}. In a run variables have no types, and CEL then takes what {@code
 * value()} gives for a map. Evaluation stays so, since runs that failed there must replay.
 */
final class OpenedListsIndexed implements ExpressionRule {
  @Override
  public void check(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types) {
    if (indexes(part, OpenedListsIndexed::opens) || indexesInOptMap(part)) {
      expression.warning(
          RunbookError.EXPRESSION_INVALID,
          part,
          Text.of("opened-list.indexed"),
          Text.of("opened-list.indexed.hint"));
    }
  }

  /** CEL writes {@code optMap} as a loop that gathers {@code x.value()} under the given name. */
  private static boolean indexesInOptMap(ExpressionTree tree) {
    if (!(tree instanceof ExpressionTree.Loop loop) || !opens(loop.begins())) {
      return false;
    }
    Predicate<ExpressionTree> opened = list -> list.path().orElse("").equals(loop.gathered());
    return loop.result().any(part -> indexes(part, opened));
  }

  private static boolean indexes(ExpressionTree tree, Predicate<ExpressionTree> list) {
    return tree instanceof ExpressionTree.Call call
        && call.function().equals("_[_]")
        && list.test(call.arguments().getFirst())
        && (call.arguments().getFirst().type() instanceof ValueType.Listing
            || call.arguments().getLast().type() instanceof ValueType.Int);
  }

  private static boolean opens(ExpressionTree tree) {
    return tree instanceof ExpressionTree.Call call && call.function().equals("value");
  }
}
