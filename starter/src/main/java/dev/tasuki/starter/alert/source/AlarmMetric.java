package dev.tasuki.starter.alert.source;

import dev.tasuki.starter.alert.sender.PostedJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One metric that an alarm watches.
 *
 * @param account where the metric is; empty if that is the alarm's own
 */
record AlarmMetric(String namespace, String name, Map<String, String> dimensions, String account) {
  static final AlarmMetric NONE = new AlarmMetric("", "", Map.of(), "");

  private static final Pattern QUERY =
      Pattern.compile(
          "(?i)\\s*+SELECT\\s++\\w++\\s*+\\(\\s*+\"?([^\")]++)\"?\\s*+\\)\\s*+FROM\\s++(?:SCHEMA\\s*+\\(\\s*+)?\"?([^\",)\\s]++)");
  private static final Pattern EQUALS =
      Pattern.compile("\"?(?<![\\w.])([\\w.]++)\"?\\s*+=\\s*+'([^']*+)'");

  /** Of the {@code Trigger} of a message: one metric, or those of an expression. */
  static List<AlarmMetric> ofMessage(PostedJson trigger) {
    if (trigger.has("/MetricName")) {
      return List.of(ofMessage(trigger, ""));
    }
    return trigger.items("/Metrics").stream()
        .flatMap(one ->
            one.has("/MetricStat/Metric")
                ? Stream.of(ofMessage(one.at("/MetricStat/Metric"), one.text("/AccountId")))
                : ofQuery(one.text("/Expression"), one.text("/AccountId")).stream())
        .toList();
  }

  static List<AlarmMetric> ofEvent(List<PostedJson> metrics) {
    return metrics.stream()
        .flatMap(one ->
            one.has("/metricStat/metric")
                ? Stream.of(
                    new AlarmMetric(
                        one.text("/metricStat/metric/namespace"),
                        one.text("/metricStat/metric/name"),
                        one.fields("/metricStat/metric/dimensions"),
                        one.text("/accountId")))
                : ofQuery(one.text("/expression"), one.text("/accountId")).stream())
        .toList();
  }

  private static AlarmMetric ofMessage(PostedJson metric, String account) {
    SortedMap<String, String> dimensions = new TreeMap<>();
    metric
        .items("/Dimensions")
        .forEach(one -> dimensions.put(one.text("/name", "/Name"), one.text("/value", "/Value")));
    return new AlarmMetric(
        metric.text("/Namespace"), metric.text("/MetricName"), dimensions, account);
  }

  /** A query of Metrics Insights; empty for metric math. */
  private static Optional<AlarmMetric> ofQuery(String expression, String account) {
    Matcher query = QUERY.matcher(expression);
    if (!query.lookingAt()) {
      return Optional.empty();
    }
    SortedMap<String, String> dimensions = new TreeMap<>();
    EQUALS.matcher(expression).results().forEach(one -> dimensions.put(one.group(1), one.group(2)));
    return Optional.of(
        new AlarmMetric(query.group(2), query.group(1).strip(), dimensions, account));
  }

  /** A value of its dimensions that another metric does not have; else empty. */
  String unlike(AlarmMetric other) {
    return dimensions.values().stream()
        .filter(value -> !other.dimensions.containsValue(value))
        .findFirst()
        .orElse("");
  }
}
