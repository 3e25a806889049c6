package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.configuration.systems.NamedSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The HTTP API of Prometheus, Thanos or Mimir.
 *
 * @param labels that the series of this cluster have, where it holds those of several
 */
public record PrometheusApi(
    BiFunction<String, Map<String, String>, SystemAnswer> requests, Map<String, String> labels) {
  public PrometheusApi {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }

  /** Creates a client for a system from {@code tasuki.yml}, or one specified by the user. */
  public static PrometheusApi of(MonitoringApis apis, SystemClient client) {
    return new PrometheusApi(
        (path, fields) -> {
          if (fields.containsKey("query")) {
            return apis.request(client, "POST", path).form(fields).read();
          }
          SystemRequest request = apis.request(client, "GET", path);
          fields.forEach(request::query);
          return request.read();
        },
        labelsOf(client.system()));
  }

  static Map<String, String> labelsOf(NamedSystem system) {
    return system.namesIn("labels").stream()
        .collect(Collectors.toMap(name -> name, name -> system.required("labels." + name)));
  }

  /** The series that an expression has at a time. */
  List<SystemAnswer> at(String expression, Instant time) {
    return result("/api/v1/query", Map.of("query", expression, "time", seconds(time)));
  }

  List<SystemAnswer> over(String expression, Instant from, Instant until, Duration step) {
    return result(
        "/api/v1/query_range",
        Map.of(
            "query",
            expression,
            "start",
            seconds(from),
            "end",
            seconds(until),
            "step",
            String.valueOf(step.toSeconds())));
  }

  private List<SystemAnswer> result(String path, Map<String, String> fields) {
    Map<String, String> all = new TreeMap<>(fields);
    // Make the server abandon the query when this client times out.
    all.put("timeout", BoundedCalls.ALL.toSeconds() + "s");
    // Otherwise Thanos returns partial results when a store is unavailable.
    all.put("partial_response", "false");
    return requests.apply(path, all).list("/data/result");
  }

  private static String seconds(Instant time) {
    return String.valueOf(time.getEpochSecond());
  }

  /** The points of a series over time. */
  static SortedMap<Long, Double> points(SystemAnswer series) {
    SortedMap<Long, Double> points = new TreeMap<>();
    series
        .list("/values")
        .forEach(pair -> points.put(pair.parsed("/0", Double::valueOf).longValue(), number(pair)));
    return points;
  }

  /** Of a time with a value. What is infinite is no number either. */
  static double number(SystemAnswer pair) {
    return pair.parsed("/1", text -> text.endsWith("Inf") ? Double.NaN : Double.parseDouble(text));
  }
}
