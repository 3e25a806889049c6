package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.expression.TypedExpressions;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.Optional;

/**
 * A variable in an expression that may be absent.
 *
 * @param reason why, as the beginning of a sentence
 * @param at where it stands in the expression
 */
record Absence(Text reason, int at, int length) {
  /** The first one in an expression. */
  static Optional<Absence> in(String expression, TypedExpressions typed) {
    for (Reference read : References.of(expression)) {
      boolean maybe =
          typed
              .field(read.root(), read.name())
              .filter(ValueType.Maybe.class::isInstance)
              .isPresent();
      if (maybe) {
        String name = read.root() + "." + read.name();
        int at = expression.indexOf(name);
        return Optional.of(new Absence(reason(read), Math.max(0, at), at < 0 ? 1 : name.length()));
      }
    }
    return Optional.empty();
  }

  private static Text reason(Reference read) {
    return switch (read.root()) {
      case "steps" -> Text.of("absent.step", read.name());
      case "vars" -> Text.of("absent.variable", read.name());
      default -> Text.of("absent.optional", read.root() + "." + read.name());
    };
  }
}
