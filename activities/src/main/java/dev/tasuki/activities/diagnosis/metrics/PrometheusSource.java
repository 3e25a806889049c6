package dev.tasuki.activities.diagnosis.metrics;

import com.google.common.collect.Lists;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.MetricRow;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads series from Prometheus: it finds out which rows have any, and reads those in a few batches.
 */
public record PrometheusSource(PrometheusApi api) implements MetricSource {
  private static final String ROW = "tasuki_row";
  static final Duration PROBED = Duration.ofMinutes(3);
  private static final Duration LATELY = Duration.ofMinutes(10);
  private static final Duration FINE_STEP = Duration.ofSeconds(10);
  private static final Duration HISTORY = Duration.ofHours(2);
  private static final Duration COARSE_STEP = Duration.ofMinutes(2);
  private static final int ROWS_IN_A_BATCH = 6;
  private static final Set<Signal> OF_REQUESTS =
      Set.of(Signal.REQUESTS, Signal.ERRORS, Signal.LATENCY, Signal.CALLS);

  /**
   * A row that reads more series than this gets no history, and one beyond the second bound is left
   * out.
   */
  static final long MOST_FOR_HISTORY = 20_000;

  private static final long MOST_SERIES = 100_000;

  private static final int MOST_RESULTS = 1_000;

  /**
   * A row that has series.
   *
   * @param window long enough for three samples
   */
  private record Present(RowQuery query, long series, long window) {}

  @Override
  public Found read(Read.Metrics read, MetricTable table, Instant now) {
    List<RowQuery> rows =
        table.rows(MetricRow.Api.PROMETHEUS).stream()
            .map(row -> new RowQuery(row, read.scope(), api.labels(), List.of()))
            .filter(RowQuery::applies)
            .toList();
    BoundedCalls calls = new BoundedCalls(BoundedCalls.ALL);
    // Histograms of requests can be too many to count in time, which must not cost the other
    // signals.
    Collection<List<RowQuery>> halves =
        rows.stream()
            .collect(Collectors.partitioningBy(row -> OF_REQUESTS.contains(row.row().signal())))
            .values();
    List<Callable<Found>> parts = new ArrayList<>();
    halves.forEach(some -> parts.add(() -> read(read, some, calls, now)));
    if (!read.scope().isOfSinglePods()) {
      parts.add(() -> new DiscoveredSeries(api, read.scope(), now).read(read.key(), table, calls));
    }
    List<Series> series = new ArrayList<>();
    List<Unread> unchecked = new ArrayList<>();
    for (Future<Found> part : new BoundedCalls(BoundedCalls.ALL.plusMillis(500)).all(parts)) {
      Found found =
          part.state() == Future.State.SUCCESS
              ? part.resultNow()
              : new Found(List.of(), List.of(ReadFailures.unread(read.key(), part)));
      series.addAll(found.series());
      unchecked.addAll(found.unchecked());
    }
    return new Found(series, unchecked.stream().distinct().toList());
  }

  private Found read(Read.Metrics read, List<RowQuery> rows, BoundedCalls calls, Instant now) {
    Future<List<Present>> probed = calls.one(() -> present(withJobs(rows, now), now));
    if (probed.state() != Future.State.SUCCESS) {
      return new Found(List.of(), List.of(ReadFailures.unread(read.key(), probed)));
    }
    List<Unread> unchecked = new ArrayList<>();
    for (Present row : probed.resultNow()) {
      if (row.series() > MOST_FOR_HISTORY) {
        unchecked.add(
            new Unread(
                read.key() + "/" + row.query().row().needed().name(), Unread.Why.TOO_MANY, ""));
      }
    }
    List<Present> wanted =
        probed.resultNow().stream().filter(row -> row.series() <= MOST_SERIES).toList();
    Map<Answered, SortedMap<Long, Double>> points =
        new TreeMap<>(
            Comparator.comparingInt(Answered::row).thenComparing(one -> one.labels().toString()));
    for (Future<Map<Answered, SortedMap<Long, Double>>> batch : calls.all(batches(wanted, now))) {
      if (batch.state() == Future.State.SUCCESS) {
        batch
            .resultNow()
            .forEach((series, some) ->
                points.computeIfAbsent(series, _ -> new TreeMap<>()).putAll(some));
      } else {
        unchecked.add(ReadFailures.unread(read.key(), batch));
      }
    }
    List<SortedMap<String, String>> objects =
        wanted.stream().map(one -> read.scope().objectsOf(one.query().row())).toList();
    List<Series> found = new ArrayList<>();
    points.forEach((series, all) ->
        wanted
            .get(series.row())
            .query()
            .series(
                objects.get(series.row()), series.labels(), wanted.get(series.row()).window(), all)
            .ifPresent(found::add));
    return new Found(found, unchecked);
  }

  /** A row that needs {@link TargetInfo} is left out if the namespace has no such target. */
  private List<RowQuery> withJobs(List<RowQuery> rows, Instant now) {
    Map<String, List<String>> jobs = new HashMap<>();
    rows.stream()
        .filter(RowQuery::isJoined)
        .map(RowQuery::targets)
        .distinct()
        .forEach(targets -> jobs.put(targets, TargetInfo.jobs(api, targets, now)));
    return rows.stream()
        .map(
            row -> row.isJoined() ? row.withJobs(jobs.getOrDefault(row.targets(), List.of())) : row)
        .filter(row -> !row.isJoined() || !row.jobs().isEmpty())
        .toList();
  }

  /** Rows that would be asked the same way are asked once. */
  private List<Present> present(List<RowQuery> rows, Instant now) {
    List<String> inputs = rows.stream().map(RowQuery::input).distinct().toList();
    List<String> counts = inputs.stream().map("count(%s)"::formatted).toList();
    Map<Integer, Double> series = values(counts, now);
    List<Integer> readable =
        series.entrySet().stream()
            .filter(counted -> counted.getValue() <= MOST_SERIES)
            .map(Map.Entry::getKey)
            .toList();
    Map<Integer, Double> samples =
        values(
            readable.stream()
                .map(i ->
                    "max(count_over_time(%s[%ds]))".formatted(inputs.get(i), PROBED.toSeconds()))
                .toList(),
            now);
    Set<String> asked = new HashSet<>();
    List<Present> present = new ArrayList<>();
    for (RowQuery row : rows) {
      int input = inputs.indexOf(row.input());
      if (series.containsKey(input) && asked.add(row.expression(1))) {
        double scrapes = samples.getOrDefault(readable.indexOf(input), 1.0);
        present.add(new Present(row, series.get(input).longValue(), window(scrapes)));
      }
    }
    return present;
  }

  /** Long enough for three samples of a series that has so many in {@link #PROBED}. */
  static long window(double samples) {
    return Math.clamp(Math.round(3 * PROBED.toSeconds() / samples), 20, 240);
  }

  /** A series comes twice: with its last minutes, and with the time before. */
  static List<SystemAnswer> history(PrometheusApi api, String expression, Instant now) {
    return Stream.of(
            api.over(expression, now.minus(LATELY), now, FINE_STEP),
            api.over(
                expression, now.minus(HISTORY), now.minus(LATELY).minus(COARSE_STEP), COARSE_STEP))
        .flatMap(result -> bounded(result).stream())
        .toList();
  }

  /** Returns the value of each expression that has one, keyed by the expression's index. */
  private Map<Integer, Double> values(List<String> expressions, Instant now) {
    Map<Integer, Double> values = new TreeMap<>();
    if (!expressions.isEmpty()) {
      String all =
          IntStream.range(0, expressions.size())
              .mapToObj(i -> numbered(expressions.get(i), i))
              .collect(Collectors.joining(" or "));
      api.at(all, now)
          .forEach(one ->
              values.put(number(one, expressions.size()), PrometheusApi.number(one.at("/value"))));
    }
    return values;
  }

  /** One series of an answer. */
  private record Answered(int row, SortedMap<String, String> labels) {}

  /** The last minutes of all rows first, so that only history is lost if time runs out. */
  private List<Callable<Map<Answered, SortedMap<Long, Double>>>> batches(
      List<Present> rows, Instant now) {
    List<Integer> all = IntStream.range(0, rows.size()).boxed().toList();
    List<Integer> small =
        all.stream().filter(i -> rows.get(i).series() <= MOST_FOR_HISTORY).toList();
    List<Callable<Map<Answered, SortedMap<Long, Double>>>> batches = new ArrayList<>();
    for (List<Integer> batch : Lists.partition(all, ROWS_IN_A_BATCH)) {
      batches.add(() -> over(rows, batch, now.minus(LATELY), now, FINE_STEP));
    }
    for (List<Integer> batch : Lists.partition(small, ROWS_IN_A_BATCH)) {
      batches.add(() ->
          over(rows, batch, now.minus(HISTORY), now.minus(LATELY).minus(COARSE_STEP), COARSE_STEP));
    }
    return batches;
  }

  private Map<Answered, SortedMap<Long, Double>> over(
      List<Present> rows, List<Integer> batch, Instant from, Instant until, Duration step) {
    String all =
        batch.stream()
            .map(i -> numbered(rows.get(i).query().expression(rows.get(i).window()), i))
            .collect(Collectors.joining(" or "));
    List<SystemAnswer> result = bounded(api.over(all, from, until, step));
    Map<Answered, SortedMap<Long, Double>> points = new HashMap<>();
    result.forEach(series ->
        points.put(
            new Answered(number(series, rows.size()), series.texts("/metric")),
            PrometheusApi.points(series)));
    return points;
  }

  private static List<SystemAnswer> bounded(List<SystemAnswer> result) {
    if (result.size() > MOST_RESULTS) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("diagnosis.too-many-series", MOST_RESULTS));
    }
    return result;
  }

  static String numbered(String expression, int number) {
    return "label_replace(%s, \"%s\", \"%d\", \"\", \"\")".formatted(expression, ROW, number);
  }

  static int number(SystemAnswer series, int bound) {
    long number = series.number("/metric/" + ROW);
    if (number < 0 || number >= bound) {
      throw series.unexpected("/metric/" + ROW);
    }
    return (int) number;
  }
}
