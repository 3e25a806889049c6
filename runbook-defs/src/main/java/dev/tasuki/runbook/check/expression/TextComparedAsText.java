package dev.tasuki.runbook.check.expression;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.expression.ExpressionTree;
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
            "this compares letters, not numbers: \"100\" comes before \"90\"",
            "compare numbers: double(%s)".formatted(path(isNumber(left) ? right : left)));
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
        "\"%s\" is text%s: \"%s\" with %s %s"
            .formatted(
                path,
                path.startsWith("alert.") ? why(path) : "",
                sign,
                word(type),
                effect(expression, call)),
        hint(call, text, other, type, conversion.get()));
  }

  private static String why(String path) {
    return LABEL.matcher(path).matches()
        ? ", as labels and annotations of alerts always are"
        : ", as everything in an alert is";
  }

  /** The name in it, if it is no name itself. */
  private static String path(ExpressionTree text) {
    return text.path()
        .or(() -> text.inside().stream().map(TextComparedAsText::path).findFirst())
        .orElse("…");
  }

  private static String effect(WrittenExpression expression, ExpressionTree.Call call) {
    String never =
        switch (call.function()) {
          case "_!=_" -> "always holds";
          case "_+_", "_-_", "_*_", "_/_", "_%_" -> "has no value";
          default -> "never holds";
        };
    return expression.scope().reader().isEmpty() && !call.function().equals("_!=_")
        ? never + ", so that the trigger starts nothing"
        : never;
  }

  private static String word(ValueType type) {
    return switch (type) {
      case ValueType.Bool _ -> "true or false";
      case ValueType.Span _ -> "a duration";
      case ValueType.Moment _ -> "a time";
      default -> "a number";
    };
  }

  /** The function that makes such a value of text; empty where text may stand. */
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

  private static String hint(
      ExpressionTree.Call call,
      ExpressionTree text,
      ExpressionTree other,
      ValueType type,
      String conversion) {
    String path = text.path().orElse("…");
    if (type instanceof ValueType.Bool) {
      return "compare it with text: %s == \"true\"".formatted(path);
    }
    String converted = "%s(%s)".formatted(conversion, path);
    if (other instanceof ExpressionTree.Constant constant) {
      String value =
          conversion.equals("double") && constant.value() instanceof Long
              ? constant.value() + ".0"
              : constant.value().toString();
      String sign = SIGNS.getOrDefault(call.function(), "");
      return call.arguments().getFirst().equals(text)
          ? "write %s %s %s".formatted(converted, sign, value)
          : "write %s %s %s".formatted(value, sign, converted);
    }
    return "convert it: " + converted;
  }
}
