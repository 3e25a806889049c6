package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.diagnosis.metrics.MetricRow;
import dev.tasuki.diagnosis.metrics.MetricScope;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the series of Datadog's Kubernetes integration, with one query. */
record DatadogSeries(SystemClient client) implements MetricSource {
  private static final Duration RANGE = Duration.ofHours(1);

  /** What Datadog writes for a tag that a series lacks. */
  private static final String NO_TAG = "N/A";

  @Override
  public Found read(Read.Metrics read, MetricTable table, Instant now) {
    MetricScope scope = read.scope();
    List<MetricRow> rows =
        table.rows(MetricRow.Api.DATADOG).stream()
            .filter(row -> !scope.objectsOf(row).isEmpty())
            .toList();
    if (rows.isEmpty()) {
      return Found.NOTHING;
    }
    String query = rows.stream().map(row -> query(row, scope)).collect(Collectors.joining(","));
    Future<List<Series>> answer =
        new BoundedCalls(BoundedCalls.ALL)
            .one(() -> series(MonitoringApis.datadog(client, query, RANGE), rows, scope));
    return answer.state() == Future.State.SUCCESS
        ? new Found(answer.resultNow(), List.of())
        : new Found(List.of(), List.of(ReadFailures.unread(read.key(), answer)));
  }

  private String query(MetricRow row, MetricScope scope) {
    Map<String, String> tags = new TreeMap<>(PrometheusApi.labelsOf(client.system()));
    tags.put(row.labels().namespace(), scope.namespace());
    String filter =
        tags.entrySet().stream()
            .map(tag -> tag.getKey() + ":" + tag.getValue())
            .collect(Collectors.joining(","));
    String part = row.labels().ofPart(row.signal());
    String by = row.labels().ofObject(row.signal()) + (part.isEmpty() ? "" : "," + part);
    String space = row.signal().isTotal() || row.divisor().isPresent() ? "sum" : "max";
    return Stream.concat(Stream.of(row.series()), row.divisor().stream())
        .map(term -> "%s:%s{%s} by {%s}".formatted(space, term.selector().name(), filter, by))
        .collect(Collectors.joining("/"));
  }

  private List<Series> series(SystemAnswer answer, List<MetricRow> rows, MetricScope scope) {
    // Datadog answers a wrong query with 200.
    if (answer.text("/status").equals("error")) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("http.invalid", client.name(), answer.line("/error", 150)));
    }
    List<Series> found = new ArrayList<>();
    for (SystemAnswer series : answer.list("/series")) {
      MetricRow row =
          series.parsed(
              "/query_index",
              index -> rows.get(Math.clamp(Long.parseLong(index), 0, rows.size() - 1)));
      Map<String, String> tags = tags(series);
      Optional<String> object =
          Stream.of(row.labels().ofObject(row.signal()).split(",", -1))
              .filter(tags::containsKey)
              .map(tag -> scope.objectsOf(row).get(tags.get(tag)))
              .filter(Objects::nonNull)
              .findFirst();
      String part = tags.getOrDefault(row.labels().ofPart(row.signal()), "");
      if (object.isPresent() && part.matches("[-\\w.]{0,253}")) {
        Series.of(row, scope.namespace(), object.get(), part, 0, points(series))
            .ifPresent(found::add);
      }
    }
    return found;
  }

  private static Map<String, String> tags(SystemAnswer series) {
    Map<String, String> tags = new HashMap<>();
    for (SystemAnswer tag : series.listOrEmpty("/tag_set")) {
      String[] parts = tag.text("").split(":", 2);
      if (parts.length == 2 && !parts[1].equals(NO_TAG)) {
        tags.put(parts[0], parts[1]);
      }
    }
    return tags;
  }

  private static SortedMap<Long, Double> points(SystemAnswer series) {
    SortedMap<Long, Double> points = new TreeMap<>();
    series.list("/pointlist").stream()
        .filter(pair -> pair.has("/1"))
        .forEach(pair ->
            points.put(
                pair.parsed("/0", Double::valueOf).longValue() / 1000, PrometheusApi.number(pair)));
    return points;
  }
}
