package dev.tasuki.runbook.expression;

import dev.tasuki.values.type.Values;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Gives a run that began under older rules the values that it had, because its history must replay.
 * Such a run drops nulls, rounds or wraps large numbers, and writes doubles with an exponent.
 */
final class OlderValues {
  private static final ScopedValue<Boolean> OLDER = ScopedValue.newInstance();

  private OlderValues() {}

  /** Runs an evaluation, in which the other methods follow the rules of these bindings. */
  static <T, X extends Throwable> T under(
      Bindings bindings, ScopedValue.CallableOp<T, X> evaluation) throws X {
    return bindings.exact() ? evaluation.call() : ScopedValue.where(OLDER, true).call(evaluation);
  }

  static boolean apply() {
    return OLDER.isBound();
  }

  static Object ifOlder(Object value) {
    return apply() ? Values.withoutNulls(value, OlderValues::narrowed) : value;
  }

  private static Object narrowed(Object scalar) {
    return switch (scalar) {
      case BigInteger whole -> whole.longValue();
      case BigDecimal real -> real.doubleValue();
      default -> scalar;
    };
  }

  /** As {@link Values#text}. */
  static Optional<String> text(Object value) {
    return apply()
            && value instanceof Double real
            && (real != Math.rint(real) || Math.abs(real) >= 1e15)
        ? Optional.of(real.toString())
        : Values.text(value);
  }
}
