package dev.tasuki.runbook.expression;

import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.Approximations;
import dev.tasuki.values.json.ExactNumbers;
import java.math.BigInteger;

/** Says what CEL's operators and functions get in place of a number that they cannot hold. */
final class LargeOperands {
  private LargeOperands() {}

  /** Arithmetic takes the nearest double, so its result counts as altered. */
  static Object computed(Object operand) {
    if (ExactNumbers.isLarge(operand)) {
      Approximations.report(Alteration.Kind.ROUNDED);
    }
    return rounded(operand);
  }

  /** An ordering takes it too, and so does {@code double}, by which an author asks for it. */
  static Object rounded(Object operand) {
    return ExactNumbers.isLarge(operand) ? ((Number) operand).doubleValue() : operand;
  }

  /** A whole number is usually an id, so it must not equal its neighbours. */
  static Object compared(Object operand) {
    return operand instanceof BigInteger whole ? whole.toString() : rounded(operand);
  }

  /** {@code string} gives every digit, and no exponent. */
  static Object written(Object operand) {
    boolean hasExponent =
        operand instanceof Double real && real.toString().contains("E") && !OlderValues.apply();
    return hasExponent || ExactNumbers.isLarge(operand)
        ? ExactNumbers.digits((Number) operand)
        : operand;
  }
}
