package dev.tasuki.starter.alert.rules;

import static dev.tasuki.starter.alert.rules.PromQlTokens.unquoted;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Follows labels through a PromQL expression, as Prometheus keeps and drops them. */
final class PromQlLabels {
  private static final int DEEPEST = 60;

  /** From the weakest to the strongest binding. */
  private static final List<Set<String>> OPERATORS =
      List.of(
          Set.of("or"),
          Set.of("and", "unless"),
          Set.of("==", "!=", "<", "<=", ">", ">="),
          Set.of("+", "-"),
          Set.of("*", "/", "%", "atan2"),
          Set.of("^"));

  private static final Set<String> AGGREGATIONS =
      Set.of(
          "sum",
          "min",
          "max",
          "avg",
          "group",
          "stddev",
          "stdvar",
          "count",
          "count_values",
          "quantile");
  private static final Set<String> SELECTIONS = Set.of("topk", "bottomk", "limitk", "limit_ratio");

  /**
   * A vector, a scalar or a string.
   *
   * @param matched of a plain selector: the labels that it compares with {@code =}
   */
  private record Value(Optional<RuleSeries> series, String text, Map<String, String> matched) {
    static final Value SCALAR = new Value(Optional.empty(), "", Map.of());

    static Value of(RuleSeries series) {
      return new Value(Optional.of(series), "", Map.of());
    }
  }

  private final PromQlTokens tokens;
  private final BiFunction<String, String, RuleSeries> metrics;
  private int depth;

  private PromQlLabels(String expression, BiFunction<String, String, RuleSeries> metrics) {
    this.tokens = new PromQlTokens(expression);
    this.metrics = metrics;
  }

  /**
   * Of {@code a or b}, those of {@code a}.
   *
   * @param metrics the series of a metric's name and the job that the selector names
   * @throws PromQlTokens.Unreadable if it is no PromQL
   */
  static RuleSeries of(String expression, BiFunction<String, String, RuleSeries> metrics) {
    PromQlLabels reader = new PromQlLabels(expression, metrics);
    Value value = reader.binary(0);
    reader.tokens.expect("");
    return value.series().orElse(RuleSeries.NO_LABELS);
  }

  private Value binary(int level) {
    if (level == OPERATORS.size()) {
      return operand();
    }
    Value left = binary(level + 1);
    while (OPERATORS.get(level).contains(tokens.peek())) {
      tokens.take();
      tokens.skip("bool");
      boolean on = tokens.skip("on");
      List<String> matching = on || tokens.skip("ignoring") ? tokens.names() : List.of();
      boolean manyLeft = tokens.skip("group_left");
      boolean manyRight = tokens.skip("group_right");
      boolean grouped = manyLeft || manyRight;
      List<String> copied = grouped && tokens.peek().equals("(") ? tokens.names() : List.of();
      Value right = binary(level + 1);
      if (level < 2 || left.series().isEmpty() || right.series().isEmpty()) {
        left = left.series().or(right::series).map(Value::of).orElse(Value.SCALAR);
        continue;
      }
      RuleSeries many = (manyRight ? right : left).series().orElseThrow();
      RuleSeries one = (manyRight ? left : right).series().orElseThrow();
      for (String label : copied) {
        many = many.with(label, one.value(label));
      }
      left = Value.of(grouped ? many : on ? many.by(matching) : many.without(matching));
    }
    return left;
  }

  private Value operand() {
    if (++depth > DEEPEST) {
      throw new PromQlTokens.Unreadable(tokens.peek());
    }
    Value value = tokens.skip("-") || tokens.skip("+") ? operand() : primary();
    while (tokens.peek().startsWith("[") || Set.of("offset", "@").contains(tokens.peek())) {
      if (!tokens.take().startsWith("[")) {
        var _ = operand();
      }
    }
    depth--;
    return value;
  }

  private Value primary() {
    if (tokens.peek().equals("{")) {
      return selector("");
    }
    String token = tokens.take();
    String word = token.toLowerCase(Locale.ROOT);
    if (token.equals("(")) {
      Value inner = binary(0);
      tokens.expect(")");
      return inner;
    }
    if (PromQlTokens.isText(token)) {
      return new Value(Optional.empty(), unquoted(token), Map.of());
    }
    if (word.matches("[0-9.].*|inf|nan")) {
      return Value.SCALAR;
    }
    if (!word.matches("[a-z_:].*")) {
      throw new PromQlTokens.Unreadable(token);
    }
    if (AGGREGATIONS.contains(word) || SELECTIONS.contains(word)) {
      return aggregation(word);
    }
    return tokens.peek().equals("(") ? function(word, arguments()) : selector(token);
  }

  private Value aggregation(String name) {
    List<Value> arguments = tokens.peek().equals("(") ? arguments() : List.of();
    boolean without = tokens.skip("without");
    List<String> labels = without || tokens.skip("by") ? tokens.names() : List.of();
    arguments = arguments.isEmpty() ? arguments() : arguments;
    RuleSeries all = firstSeries(arguments);
    if (SELECTIONS.contains(name)) {
      return Value.of(all);
    }
    RuleSeries result = without ? all.without(labels) : all.by(labels);
    return Value.of(name.equals("count_values") ? result.with(text(arguments, 0), "1") : result);
  }

  private static Value function(String name, List<Value> arguments) {
    RuleSeries first = firstSeries(arguments);
    return switch (name) {
      case "scalar", "time", "pi", "start", "end" -> Value.SCALAR;
      case "absent", "absent_over_time" ->
          Value.of(
              new RuleSeries(
                  arguments.isEmpty() ? Map.of() : arguments.getFirst().matched(),
                  _ -> false,
                  List.of()));
      case "histogram_quantile", "histogram_fraction" -> Value.of(first.with("le", ""));
      case "label_replace", "label_join" -> {
        String label = text(arguments, 1);
        boolean constant = name.equals("label_replace") && !text(arguments, 2).contains("$");
        boolean sourced = !first.value(text(arguments, 3)).isEmpty();
        yield Value.of(
            first.with(
                label,
                constant
                    ? text(arguments, 2)
                    : sourced ? SamplePost.valueOf(label) : first.value(label)));
      }
      default -> Value.of(first);
    };
  }

  private Value selector(String metric) {
    String name = metric;
    Map<String, String> equal = new TreeMap<>();
    Map<String, String> present = new TreeMap<>();
    boolean braces = tokens.skip("{");
    while (braces && !tokens.skip("}")) {
      String label = unquoted(tokens.take());
      if (Set.of("=", "=~", "!=", "!~").contains(tokens.peek())) {
        String operator = tokens.take();
        String value = unquoted(tokens.take());
        if (operator.equals("=")) {
          equal.put(label, value);
        } else if (operator.equals("=~") && value.matches("\\(?[-\\w]+(\\|.*)?")) {
          present.put(label, value.replaceFirst("^\\(?([-\\w]+).*", "$1"));
        } else if (operator.equals("=~") ? value.equals(".+") : value.isEmpty()) {
          present.put(label, SamplePost.valueOf(label));
        }
      } else {
        name = label;
      }
      tokens.skip(",");
    }
    name = equal.getOrDefault("__name__", name);
    equal.remove("__name__");
    present.remove("__name__");
    present.putAll(equal);
    RuleSeries series = metrics.apply(name, present.getOrDefault("job", ""));
    for (Map.Entry<String, String> label : present.entrySet()) {
      series = series.with(label.getKey(), label.getValue());
    }
    return new Value(Optional.of(series), "", equal);
  }

  private List<Value> arguments() {
    List<Value> arguments = new ArrayList<>();
    tokens.expect("(");
    while (!tokens.skip(")")) {
      arguments.add(binary(0));
      if (!tokens.peek().equals(")")) {
        tokens.expect(",");
      }
    }
    return arguments;
  }

  private static RuleSeries firstSeries(List<Value> arguments) {
    return arguments.stream()
        .flatMap(one -> one.series().stream())
        .findFirst()
        .orElse(RuleSeries.NO_LABELS);
  }

  private static String text(List<Value> arguments, int index) {
    return index < arguments.size() ? arguments.get(index).text() : "";
  }
}
