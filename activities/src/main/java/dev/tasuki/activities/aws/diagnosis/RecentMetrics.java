package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last hours of several CloudWatch metrics, by the minute, read with one query. */
final class RecentMetrics {
  /** One metric with all its dimensions. */
  record Metric(String name, String statistic, Map<String, String> dimensions) {}

  private record Point(Instant at, double value) {}

  private static final Duration FRESH = Duration.ofMinutes(15);
  private static final Duration LATELY = Duration.ofMinutes(5);
  private static final int MOST_RESULTS = 5_000;

  private final Instant end;
  private final Map<Metric, List<Point>> points = new HashMap<>();

  RecentMetrics(
      OptionalReads reads, String namespace, List<Metric> metrics, Instant now, Duration window) {
    end = now.truncatedTo(ChronoUnit.MINUTES);
    List<Map<String, Object>> queries = metrics.stream().map(one -> query(namespace, one)).toList();
    AwsCall call =
        AwsCall.of(
            "cloudwatch",
            "GetMetricData",
            Map.of("metricDataQueries", queries, "startTime", end.minus(window), "endTime", end));
    Map<String, Metric> byId =
        metrics.stream().collect(Collectors.toMap(RecentMetrics::id, one -> one));
    for (AwsAnswer result :
        reads
            .all(call, MOST_RESULTS)
            .map(all -> all.items("metricDataResults"))
            .orElse(List.of())) {
      Metric metric = byId.get(result.text("id"));
      List<String> times = result.texts("timestamps");
      List<Object> values = result.values("values");
      // CloudWatch reports these with status 200.
      if (metric == null
          || result.text("statusCode").matches("Forbidden|InternalError")
          || times.size() != values.size()) {
        reads.missed(Text.of("aws-causes.cut", call));
        continue;
      }
      for (int i = 0; i < times.size(); i++) {
        points
            .computeIfAbsent(metric, _ -> new ArrayList<>())
            .add(new Point(Instant.parse(times.get(i)), ((Number) values.get(i)).doubleValue()));
      }
    }
  }

  /**
   * Such as {@code mCPUUtilization_orders_1}. A query's id has only letters, digits and
   * underscores.
   */
  private static String id(Metric metric) {
    String names = String.join("_", new TreeMap<>(metric.dimensions()).values());
    return ("m" + metric.name() + "_" + names).replaceAll("\\W", "_");
  }

  private static Map<String, Object> query(String namespace, Metric metric) {
    List<Map<String, String>> dimensions =
        metric.dimensions().entrySet().stream()
            .map(one -> Map.of("name", one.getKey(), "value", one.getValue()))
            .toList();
    Map<String, Object> named =
        Map.of("namespace", namespace, "metricName", metric.name(), "dimensions", dimensions);
    return Map.of(
        "id",
        id(metric),
        "metricStat",
        Map.of("metric", named, "period", 60L, "stat", metric.statistic()));
  }

  /** The latest value; absent if the metric has none in the last 15 minutes. */
  Optional<Double> now(Metric metric) {
    return since(metric, FRESH).max(Comparator.comparing(Point::at)).map(Point::value);
  }

  /** By the second since the epoch. */
  SortedMap<Long, Double> all(Metric metric) {
    SortedMap<Long, Double> all = new TreeMap<>();
    points
        .getOrDefault(metric, List.of())
        .forEach(point -> all.put(point.at().getEpochSecond(), point.value()));
    return all;
  }

  /** The latest value that is at least this old. */
  Optional<Double> before(Metric metric, Duration age) {
    return points.getOrDefault(metric, List.of()).stream()
        .filter(point -> !point.at().isAfter(end.minus(age)))
        .max(Comparator.comparing(Point::at))
        .map(Point::value);
  }

  /** The sum of the last five minutes. A counter has no points while it counts nothing. */
  double lately(Metric metric) {
    return since(metric, LATELY).mapToDouble(Point::value).sum();
  }

  private Stream<Point> since(Metric metric, Duration age) {
    return points.getOrDefault(metric, List.of()).stream()
        .filter(point -> !point.at().isBefore(end.minus(age)));
  }

  /** Rounded for reading, without an exponent. */
  static String shown(double value) {
    return String.format(
            Locale.ROOT,
            Math.abs(value) >= 100 ? "%.0f" : Math.abs(value) >= 1 ? "%.1f" : "%.3f",
            value)
        .replaceFirst("\\.0+$", "");
  }
}
