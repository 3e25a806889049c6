package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.diagnosis.metrics.MetricRow;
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
import java.util.stream.Stream;

/**
 * Reads one row of the table for the queues that matter most: the longest, or those with the fewest
 * consumers.
 */
record QueueSeries(
    PrometheusApi api, ScrapeTargets targets, MetricRow row, List<String> matchers, Instant now) {
  private static final int MOST_QUEUES = 50;

  private record Queue(String object, String name, String group) {}

  List<Series> read() {
    List<SystemAnswer> chosen =
        api.at(
            "%s(%d, %s)"
                .formatted(
                    row.signal() == Signal.BACKLOG ? "topk" : "bottomk",
                    MOST_QUEUES,
                    expression(matchers)),
            now);
    List<String> narrowed = new ArrayList<>(matchers);
    for (String label : labels()) {
      narrowed.add(
          TargetInfo.matcher(
              label,
              chosen.stream()
                  .map(one -> one.texts("/metric").getOrDefault(label, ""))
                  .distinct()
                  .toList()));
    }
    Map<Queue, SortedMap<Long, Double>> queues = new LinkedHashMap<>();
    for (SystemAnswer answer : PrometheusSource.history(api, expression(narrowed), now)) {
      Map<String, String> labels = answer.texts("/metric");
      Optional<String> object = targets.objectOf(labels);
      if (object.isPresent()) {
        Queue queue =
            new Queue(
                object.get(),
                ScrapeTargets.shown(labels.getOrDefault(row.labels().queue(), "")),
                ScrapeTargets.shown(labels.getOrDefault(row.labels().group(), "")));
        PrometheusApi.points(answer)
            .forEach((time, value) ->
                queues.computeIfAbsent(queue, _ -> new TreeMap<>()).merge(time, value, Math::max));
      }
    }
    List<Series> series = new ArrayList<>();
    queues.forEach((queue, points) ->
        Series.of(row, targets.scope().namespace(), queue.object(), queue.name(), 0, points)
            .map(one ->
                queue.group().isEmpty() ? one : one.labelled(Map.of(Series.GROUP, queue.group())))
            .ifPresent(series::add));
    return series;
  }

  private List<String> labels() {
    return Stream.of(row.labels().queue(), row.labels().group())
        .filter(label -> !label.isEmpty())
        .toList();
  }

  /**
   * Partitions are added up, but not the copies of several exporters. An unknown lag is exported as
   * -1.
   */
  private String expression(List<String> selected) {
    String by = ScrapeTargets.ORIGIN + "," + String.join(",", labels());
    return "max by (%s) (sum by (%s,instance,%s) (%s))"
        .formatted(
            by, by, RowQuery.SCRAPE, targets.withOrigin(row.needed().with(selected) + " >= 0"));
  }
}
