package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.Set;

/**
 * Checks that optionals are unwrapped before use, even where CEL has lost the type, as in a map
 * with mixed value types.
 */
final class OptionalsOpened implements ExpressionRule {
  /** The functions that accept optionals or pass them on. */
  private static final Set<String> TAKE =
      Set.of(
          "orValue",
          "or",
          "value",
          "hasValue",
          "optional.of",
          "optional.ofNonZeroValue",
          "_?_:_",
          "_[?_]",
          "dyn",
          "type");

  @Override
  public void check(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types) {
    if (part instanceof ExpressionTree.Call call && !TAKE.contains(call.function())) {
      call.arguments().forEach(argument -> opened(expression, argument, types));
      if (call.function().equals("join")) {
        joined(expression, call.arguments().getFirst(), types);
      }
    }
  }

  /** A list with text and optionals in it is no list of text. */
  private static void joined(
      WrittenExpression expression, ExpressionTree list, CloserTypes.Seen types) {
    if (CloserTypes.vague(list.type())
        && types.of(list) instanceof ValueType.Listing items
        && items.of() instanceof ValueType.Maybe) {
      expression.warning(
          RunbookError.EXPRESSION_INVALID,
          list,
          Text.of("absent.item"),
          Text.of("absent.item.hint"));
    }
  }

  /** Of a part whose value itself is needed. */
  static void opened(WrittenExpression expression, ExpressionTree tree, CloserTypes.Seen types) {
    // Where CEL sees it too, it has said so.
    if (tree.type() instanceof ValueType.Maybe || !(types.of(tree) instanceof ValueType.Maybe)) {
      return;
    }
    String name = tree.path().orElse("");
    expression.warning(
        RunbookError.EXPRESSION_INVALID,
        tree,
        Text.of(
            "absent.map",
            name.isEmpty() ? Text.of("subject.value") : Text.of("subject.quoted", name)),
        Text.of("absent.map.hint", (name.isEmpty() ? "…" : name) + ".orValue(…)"));
  }
}
