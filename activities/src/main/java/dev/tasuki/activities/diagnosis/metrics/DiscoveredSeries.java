package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.MetricRow;
import dev.tasuki.diagnosis.metrics.MetricScope;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks for the queues and the latency histograms that the workloads of a scope export, and reads
 * them.
 */
record DiscoveredSeries(PrometheusApi api, MetricScope scope, Instant now) {
  private static final int MOST_HISTOGRAMS = 8;

  private record Wanted(ScrapeTargets.Metric metric, Callable<List<Series>> read) {}

  MetricSource.Found read(String key, MetricTable table, BoundedCalls calls) {
    Future<List<Wanted>> discovered = calls.one(() -> discover(table));
    if (discovered.state() != Future.State.SUCCESS) {
      return new MetricSource.Found(List.of(), List.of(ReadFailures.unread(key, discovered)));
    }
    List<Unread> unchecked = new ArrayList<>();
    List<Callable<List<Series>>> reads = new ArrayList<>();
    int histograms = 0;
    for (Wanted one : discovered.resultNow()) {
      if (one.metric().series() > PrometheusSource.MOST_FOR_HISTORY
          || (OwnHistogram.timesWork(one.metric().name()) && ++histograms > MOST_HISTOGRAMS)) {
        // Under the key of the read, a program with many histograms could never count as recovered.
        unchecked.add(
            new Unread(scope.namespace() + "/histograms-and-queues", Unread.Why.TOO_MANY, ""));
      } else {
        reads.add(one.read());
      }
    }
    List<Series> series = new ArrayList<>();
    for (Future<List<Series>> answer : calls.all(reads)) {
      if (answer.state() == Future.State.SUCCESS) {
        series.addAll(answer.resultNow());
      } else {
        unchecked.add(ReadFailures.unread(key, answer));
      }
    }
    return new MetricSource.Found(series, unchecked);
  }

  private List<Wanted> discover(MetricTable table) {
    ScrapeTargets targets = ScrapeTargets.find(api, scope, now);
    List<MetricRow> queues =
        table.rows(MetricRow.Api.PROMETHEUS).stream()
            .filter(row -> row.signal().subject() == Signal.Subject.QUEUE)
            .toList();
    String names =
        Stream.concat(
                Stream.of(OwnHistogram.NAMES), queues.stream().map(row -> row.needed().name()))
            .collect(Collectors.joining("|"));
    List<ScrapeTargets.Metric> metrics = targets.metrics(api, names, now);
    List<Wanted> wanted = new ArrayList<>();
    for (MetricRow row : queues) {
      metrics.stream()
          .filter(metric -> metric.name().equals(row.needed().name()))
          .forEach(metric ->
              wanted.add(
                  new Wanted(
                      metric, new QueueSeries(api, targets, row, metric.matchers(), now)::read)));
    }
    metrics.stream()
        .filter(metric -> OwnHistogram.timesWork(metric.name()))
        .sorted(Comparator.comparing(metric -> !OwnHistogram.timesRequests(metric.name())))
        .forEach(metric ->
            wanted.add(new Wanted(metric, new OwnHistogram(api, targets, metric, now)::read)));
    return wanted;
  }
}
