package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.diagnosis.metrics.HistogramLabels;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Some of the sums and counts of one histogram of a workload.
 *
 * @param labels those that name this selection to users
 */
record HistogramSlice(Map<String, String> labels, List<Series> series) {
  private static final Pattern NOT_OF_USERS =
      Pattern.compile(
          "(?i)(.*/)(healthz?|healthy|readyz?|livez?|ping|metrics|actuator|ws|websocket|watch|stream|poll)(/.*)?|watch|connect");

  /**
   * One for each kind of work. A mean over several kinds would rise whenever a slow one is used
   * more.
   */
  static List<HistogramSlice> byOperation(List<Series> all) {
    Map<List<Object>, List<Series>> operations = new LinkedHashMap<>();
    for (Series one : all) {
      if (one.labels().values().stream().noneMatch(NOT_OF_USERS.asMatchPredicate())) {
        operations
            .computeIfAbsent(List.of(one.part(), operationOf(one)), _ -> new ArrayList<>())
            .add(one);
      }
    }
    return operations.values().stream()
        .map(some -> new HistogramSlice(operationOf(some.getFirst()), some))
        .toList();
  }

  /** Without a label for the route, any label may name the kind of work. */
  private static Map<String, String> operationOf(Series one) {
    Map<String, String> labels = new TreeMap<>(one.labels());
    boolean routed = labels.keySet().stream().anyMatch(HistogramLabels::namesARoute);
    labels
        .keySet()
        .removeIf(label -> routed ? !HistogramLabels.namesTheWork(label) : !isOfTheRequest(label));
    return labels;
  }

  static boolean isOfTheRequest(String label) {
    return !HistogramLabels.namesAnOutcome(label) && !HistogramLabels.namesARelease(label);
  }

  /** The values of the further labels of a kind. */
  List<Map.Entry<String, String>> values(Predicate<String> kind) {
    return series.stream()
        .flatMap(one -> one.labels().entrySet().stream())
        .filter(label -> !labels.containsKey(label.getKey()))
        .distinct()
        .filter(label -> kind.test(label.getKey()))
        .toList();
  }

  HistogramSlice with(Map.Entry<String, String> label) {
    Map<String, String> more = new TreeMap<>(labels);
    if (!label.getKey().equals(HistogramLabels.REPLICA_SET)) {
      more.put(label.getKey(), label.getValue());
    }
    return new HistogramSlice(
        more, series.stream().filter(one -> one.labels().entrySet().contains(label)).toList());
  }

  HistogramSlice without(Map.Entry<String, String> label) {
    return new HistogramSlice(
        labels, series.stream().filter(one -> !one.labels().entrySet().contains(label)).toList());
  }

  /** Without refusals and errors, which are fast, so that the end of an outage is no slowdown. */
  HistogramSlice withoutFailures() {
    return new HistogramSlice(labels, series.stream().filter(one -> !isOfFailures(one)).toList());
  }

  private static boolean isOfFailures(Series one) {
    return one.labels().entrySet().stream()
        .filter(label ->
            label.getValue().matches("(?i)[45][0-9x]{2}|.*(error|fail).*|unavailable|internal"))
        .anyMatch(label -> HistogramLabels.namesAnOutcome(label.getKey()));
  }

  HistogramSlice since(Instant time) {
    return new HistogramSlice(
        labels, series.stream().flatMap(one -> one.since(time).stream()).toList());
  }

  HistogramSlice until(Instant time) {
    return new HistogramSlice(
        labels, series.stream().flatMap(one -> one.until(time).stream()).toList());
  }

  /** The mean over time; absent if there were too few requests for it to be more than chance. */
  Optional<Series> latency() {
    SortedMap<Long, Double> counts = total(Signal.TIMED);
    SortedMap<Long, Double> means = total(Signal.TIME_SPENT);
    means.replaceAll((time, spent) -> spent / counts.getOrDefault(time, 0.0));
    means.values().removeIf(mean -> !Double.isFinite(mean));
    if (means.isEmpty() || requests() < SnapshotMetrics.FEWEST_REQUESTS) {
      return Optional.empty();
    }
    Series any = series.getFirst();
    return Optional.of(
        new Series(
            Signal.LATENCY,
            any.source(),
            any.namespace(),
            any.object(),
            any.part(),
            any.window(),
            List.copyOf(means.keySet()),
            List.copyOf(means.values()),
            labels));
  }

  /** At least so many, since nothing is known of the time between two windows. */
  double requests() {
    double requests = 0;
    long before = Long.MAX_VALUE;
    for (Map.Entry<Long, Double> rate : total(Signal.TIMED).entrySet()) {
      requests +=
          rate.getValue() * Math.clamp(rate.getKey() - before, 0, series.getFirst().window());
      before = rate.getKey();
    }
    return requests;
  }

  private SortedMap<Long, Double> total(Signal signal) {
    SortedMap<Long, Double> total = new TreeMap<>();
    for (Series one : series) {
      for (int i = 0; one.signal() == signal && i < one.times().size(); i++) {
        total.merge(one.times().get(i), one.values().get(i), Double::sum);
      }
    }
    return total;
  }
}
