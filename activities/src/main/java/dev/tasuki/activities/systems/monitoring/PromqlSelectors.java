package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.catalogue.alert.PromQlScanner;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Adds label matchers to each selector of a PromQL expression. It only tells selectors from the
 * rest; whether the expression is right is for the server to say.
 */
final class PromqlSelectors {
  private static final Set<String> BEFORE_LABELS =
      Set.of("by", "without", "on", "ignoring", "group_left", "group_right");
  private static final Set<String> MODIFIERS = Set.of("bool", "group_left", "group_right");
  private static final Set<String> OPERATORS = Set.of("and", "or", "unless", "atan2");
  private static final Set<String> AFTER_FUNCTION = Set.of("(", "by", "without");

  private final Deque<String> tokens = new ArrayDeque<>();
  private final StringBuilder written = new StringBuilder();

  private PromqlSelectors(String query) {
    tokens.addAll(PromQlScanner.tokens(query));
  }

  static String narrowed(String query, Map<String, String> labels) {
    return labels.isEmpty()
        ? query
        : new PromqlSelectors(query).with(String.join(",", MetricLabels.matchers(labels)));
  }

  private String with(String matchers) {
    // A word is a metric only where an operand is due: one may be called "offset".
    boolean operandDue = true;
    while (!peek().isEmpty()) {
      String token = copy();
      if (token.equals("{")) {
        written.append(matchers).append(',');
        copyThrough("}");
        operandDue = false;
      } else if (token.equals("[")) {
        copyThrough("]");
      } else if (BEFORE_LABELS.contains(token) && peek().equals("(")) {
        copyThrough(")");
      } else if (!operandDue || !token.matches("[a-z_:][\\w:]*")) {
        operandDue = OPERATORS.contains(token) || token.matches("[-+*/%^=<>(,]|[=!<>]=");
      } else if (!MODIFIERS.contains(token)) {
        if (!token.matches("inf|nan") && !AFTER_FUNCTION.contains(peek()) && !peek().equals("{")) {
          written.append('{').append(matchers).append('}');
        }
        operandDue = false;
      }
    }
    return written.toString();
  }

  /** The next token that is no space or comment, in lower case; empty at the end. */
  private String peek() {
    return tokens.stream()
        .filter(PromQlScanner::counts)
        .findFirst()
        .orElse("")
        .toLowerCase(Locale.ROOT);
  }

  /** Writes what {@link #peek} gives, and the space before it. */
  private String copy() {
    String token;
    do {
      token = tokens.remove();
      written.append(token);
    } while (!PromQlScanner.counts(token));
    return token.toLowerCase(Locale.ROOT);
  }

  private void copyThrough(String end) {
    String last = "";
    while (!last.equals(end) && !peek().isEmpty()) {
      last = copy();
    }
  }
}
