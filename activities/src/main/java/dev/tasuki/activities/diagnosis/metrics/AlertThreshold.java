package dev.tasuki.activities.diagnosis.metrics;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An alert's expression that compares a value with a number, such as {@code rate(errors[5m]) >
 * 0.05}.
 *
 * @param value the left side, which has series also while the expression is false
 * @param below whether a low value is the bad one
 */
record AlertThreshold(String value, double limit, boolean below) {
  private static final Pattern COMPARISON =
      Pattern.compile(
          "(?s)(.+?)\\s*(>=|<=|==|!=|>|<)\\s*(-?[0-9]*\\.?[0-9]+(?:e[-+]?[0-9]+)?)\\s*");
  private static final Pattern NESTED =
      Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|\\([^()\"]*\\)|\\{[^{}\"]*}");
  private static final Pattern SET_OPERATOR = Pattern.compile("\\s(?:and|or|unless)\\s");

  static Optional<AlertThreshold> in(String expression) {
    Matcher parts = COMPARISON.matcher(expression);
    if (!parts.matches()) {
      return Optional.empty();
    }
    double limit = Double.parseDouble(parts.group(3));
    String operator = parts.group(2);
    return Optional.of(
        new AlertThreshold(
            parts.group(1),
            limit,
            operator.startsWith("<") || (operator.equals("==") && limit == 0)));
  }

  /**
   * In {@code a > 1 and b > 2}, the values are those of {@code a}, and the last number is no limit
   * of them.
   */
  boolean limitsTheValue() {
    String outer = value;
    while (NESTED.matcher(outer).find()) {
      outer = NESTED.matcher(outer).replaceAll(" ");
    }
    return !SET_OPERATOR.matcher(outer).find();
  }

  double worse(double one, double other) {
    return below ? Math.min(one, other) : Math.max(one, other);
  }
}
