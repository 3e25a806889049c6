package dev.tasuki.diagnosis.metrics;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The name of a metric with label matchers, and nothing else of a query language. A row can
 * therefore not reach beyond its namespace.
 *
 * @param matchers as PromQL writes them, without the braces
 */
public record MetricSelector(String name, String matchers) {
  private static final int LONGEST = 400;
  private static final String MATCHER = "[A-Za-z_]\\w*(=~|!~|!=|=)\"([^\"\\\\\\n]*)\"";
  private static final Pattern ONE_MATCHER = Pattern.compile(MATCHER);
  private static final Pattern WHOLE =
      Pattern.compile("([A-Za-z_][\\w:.]*)(?:\\{(" + MATCHER + "(?:, ?" + MATCHER + ")*)\\})?");

  /** Absent if the text is anything else. */
  static Optional<MetricSelector> parse(String text) {
    Matcher parts = WHOLE.matcher(text);
    if (text.length() > LONGEST || !parts.matches()) {
      return Optional.empty();
    }
    String matchers = Objects.requireNonNullElse(parts.group(2), "");
    boolean usable =
        ONE_MATCHER
            .matcher(matchers)
            .results()
            .allMatch(one -> !one.group(1).endsWith("~") || isRegex(one.group(2)));
    return usable ? Optional.of(new MetricSelector(parts.group(1), matchers)) : Optional.empty();
  }

  /** Prometheus would refuse the whole batch for one that it cannot compile. */
  private static boolean isRegex(String text) {
    try {
      var _ = com.google.re2j.Pattern.compile(text);
      return true;
    } catch (com.google.re2j.PatternSyntaxException e) {
      return false;
    }
  }

  /** In PromQL, with further matchers. */
  public String with(List<String> more) {
    return Stream.concat(Stream.of(matchers), more.stream())
        .filter(one -> !one.isEmpty())
        .collect(Collectors.joining(",", name + "{", "}"));
  }
}
