package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Text is not compared with a number, which is never true: labels and annotations of alerts are
 * text, also where a number stands in them.
 */
final class TextComparedAsText implements ExpressionRule {
  private static final Map<String, String> SIGNS =
      Map.ofEntries(
          Map.entry("_<_", "<"),
          Map.entry("_<=_", "<="),
          Map.entry("_>_", ">"),
          Map.entry("_>=_", ">="),
          Map.entry("_==_", "=="),
          Map.entry("_!=_", "!="),
          Map.entry("_+_", "+"),
          Map.entry("_-_", "-"),
          Map.entry("_*_", "*"),
          Map.entry("_/_", "/"),
          Map.entry("_%_", "%"),
          Map.entry("@in", "in"));

  private static final Set<String> ORDER = Set.of("_<_", "_<=_", "_>_", "_>=_");
  private static final Pattern LABEL = Pattern.compile("alert\\.\\??(labels|annotations)\\b.*");
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

  @Override
  public void check(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types) {
    if (part instanceof ExpressionTree.Call call
        && call.arguments().size() == 2
        && SIGNS.containsKey(call.function())) {
      ExpressionTree left = call.arguments().getFirst();
      ExpressionTree right = call.arguments().get(1);
      if (ORDER.contains(call.function())
          && (isNumber(left)
              || isNumber(right)
              || (isLabel(left, types) && isLabel(right, types)))) {
        expression.warning(
            RunbookError.EXPRESSION_INVALID,
            call,
            Text.of("comparison.of-letters"),
            Text.of(
                "comparison.of-letters.hint",
                "double(" + path(isNumber(left) ? right : left) + ")"));
      } else if (types.of(left) instanceof ValueType.Text) {
        ValueType other = types.of(right);
        boolean list = call.function().equals("@in") && other instanceof ValueType.Listing;
        check(expression, call, left, right, list ? ((ValueType.Listing) other).of() : other);
      } else if (types.of(right) instanceof ValueType.Text) {
        check(expression, call, right, left, types.of(left));
      }
    }
  }

  private static boolean isLabel(ExpressionTree tree, CloserTypes.Seen types) {
    return types.of(tree) instanceof ValueType.Text && LABEL.matcher(path(tree)).matches();
  }

  /** Text with nothing but a number in it. */
  private static boolean isNumber(ExpressionTree tree) {
    return tree instanceof ExpressionTree.Constant constant
        && constant.value() instanceof String text
        && NUMBER.matcher(text).matches();
  }

  private static void check(
      WrittenExpression expression,
      ExpressionTree.Call call,
      ExpressionTree text,
      ExpressionTree other,
      ValueType type) {
    Optional<String> conversion = conversion(type, call.function());
    if (conversion.isEmpty()) {
      return;
    }
    String sign = SIGNS.getOrDefault(call.function(), "");
    String path = path(text);
    expression.warning(
        RunbookError.EXPRESSION_INVALID,
        call,
        isText(path, effect(expression, call, sign, word(type))),
        hint(call, text, other, type, conversion.get()));
  }

  private static Text isText(String path, Text effect) {
    if (LABEL.matcher(path).matches()) {
      return Text.of("comparison.of-label", path, effect);
    }
    return Text.of(
        path.startsWith("alert.") ? "comparison.of-alert" : "comparison.of-text", path, effect);
  }

  /** The expression's path or, if it has none, the path of its first operand. */
  private static String path(ExpressionTree text) {
    return text.path()
        .or(() -> text.inside().stream().map(TextComparedAsText::path).findFirst())
        .orElse("…");
  }

  private static Text effect(
      WrittenExpression expression, ExpressionTree.Call call, String sign, Text other) {
    boolean inTrigger = expression.scope().reader().isEmpty();
    return switch (call.function()) {
      case "_!=_" -> Text.of("comparison.always", sign, other);
      case "_+_", "_-_", "_*_", "_/_", "_%_" ->
          Text.of(inTrigger ? "comparison.none.trigger" : "comparison.none", sign, other);
      default -> Text.of(inTrigger ? "comparison.never.trigger" : "comparison.never", sign, other);
    };
  }

  private static Text word(ValueType type) {
    return switch (type) {
      case ValueType.Bool _ -> Text.of("expected.bool");
      case ValueType.Span _ -> Text.of("expected.duration");
      case ValueType.Moment _ -> Text.of("expected.time");
      default -> Text.of("expected.number");
    };
  }

  /** The function that converts text to this type; absent if text needs no conversion. */
  private static Optional<String> conversion(ValueType type, String function) {
    return switch (type) {
      case ValueType.Int _ ->
          Optional.of(function.equals("_==_") || function.equals("@in") ? "int" : "double");
      case ValueType.Real _ -> Optional.of("double");
      case ValueType.Bool _ -> Optional.of("");
      case ValueType.Span _ -> Optional.of("duration");
      case ValueType.Moment _ -> Optional.of("timestamp");
      default -> Optional.empty();
    };
  }

  private static Text hint(
      ExpressionTree.Call call,
      ExpressionTree text,
      ExpressionTree other,
      ValueType type,
      String conversion) {
    String path = text.path().orElse("…");
    if (type instanceof ValueType.Bool) {
      return Text.of("comparison.with-text.hint", path + " == \"true\"");
    }
    String converted = "%s(%s)".formatted(conversion, path);
    if (other instanceof ExpressionTree.Constant constant) {
      String value =
          conversion.equals("double") && constant.value() instanceof Long
              ? constant.value() + ".0"
              : constant.value().toString();
      String sign = SIGNS.getOrDefault(call.function(), "");
      return call.arguments().getFirst().equals(text)
          ? Text.of("comparison.convert.hint", converted, sign, value)
          : Text.of("comparison.convert.hint", value, sign, converted);
    }
    return Text.of("hint.convert-it", converted);
  }
}
