package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.masking.CredentialNames;
import dev.tasuki.diagnosis.metrics.HistogramLabels;
import dev.tasuki.diagnosis.metrics.MetricSelector;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a histogram or summary of times that no row of the table needs to know, split by its own
 * labels. Sums and counts can be added up in any way afterwards, and are far fewer than buckets.
 *
 * @param count its metric that ends in {@code _count}
 */
record OwnHistogram(
    PrometheusApi api, ScrapeTargets targets, ScrapeTargets.Metric count, Instant now) {
  /** Valid in Java and PromQL. */
  static final String NAMES =
      "[^:]*(seconds|[dD]uration|[lL]atenc|elapsed|_time_|_millis|_ms_)[^:]*count";

  /**
   * Runtimes and monitoring, proxies that time other workloads, and times for which nobody waits.
   */
  private static final Pattern OTHER =
      Pattern.compile(
          "(go|jvm|process|python|nodejs|dotnet|erlang|prometheus|alertmanager|thanos|otelcol|envoy|istio|nginx_ingress|response_latency_ms|workqueue|rest_client|prober|kubelet)_.*"
              + "|(.*_)?(gc|scrape|connections?|sessions?|idle|active|age|sleep|poll|watch|stream|interval|ttl|compaction)_.*");

  private static final int MOST_SAMPLED = 500;
  private static final int MOST_COMBINATIONS = 150;

  /** A histogram without a unit counts milliseconds if it has a bucket this large. */
  private static final int LARGE_BUCKET = 500;

  private record Part(String object, Map<String, String> labels) {}

  static boolean timesWork(String metric) {
    return metric.endsWith("_count") && metric.matches(NAMES) && !OTHER.matcher(metric).matches();
  }

  static boolean timesRequests(String metric) {
    return metric.matches(".*(request|response|http|rpc).*") && !metric.contains("client");
  }

  List<Series> read() {
    OptionalDouble unit = secondsPerUnit();
    // The value is how often the series was scraped, which gives the window for rates.
    List<SystemAnswer> sample =
        api.at(
            "topk(%d, max without (instance,pod) (%s))"
                .formatted(
                    MOST_SAMPLED,
                    targets.withOrigin(
                        "count_over_time(%s[%ds]) or 0 * count_over_time(%s[30m])"
                            .formatted(
                                selector("_count"),
                                PrometheusSource.PROBED.toSeconds(),
                                selector("_count")))),
            now);
    if (unit.isEmpty() || sample.isEmpty()) {
      return List.of();
    }
    long window =
        PrometheusSource.window(
            sample.stream()
                .mapToDouble(one -> PrometheusApi.number(one.at("/value")))
                .max()
                .orElseThrow());
    List<String> labels =
        splitting(sample.stream().<Map<String, String>>map(one -> one.texts("/metric")).toList());
    return Stream.concat(
            rates(Signal.TIMED, "_count", 1, labels, window),
            rates(Signal.TIME_SPENT, "_sum", unit.getAsDouble(), labels, window))
        .toList();
  }

  private String name() {
    return count.name().substring(0, count.name().length() - "_count".length());
  }

  private String selector(String suffix) {
    return new MetricSelector(name() + suffix, "").with(count.matchers());
  }

  /** Absent if neither its name nor its buckets show the unit. */
  private OptionalDouble secondsPerUnit() {
    for (String word : List.of(name().split("_", -1)).reversed()) {
      double seconds =
          switch (word) {
            case "seconds", "secs", "sec", "s" -> 1;
            case "milliseconds", "millis", "ms" -> 1e-3;
            case "microseconds", "micros", "usec", "us" -> 1e-6;
            case "nanoseconds", "nanos", "ns" -> 1e-9;
            default -> 0;
          };
      if (seconds > 0) {
        return OptionalDouble.of(seconds);
      }
    }
    return api.at("count by (le) (%s)".formatted(selector("_bucket")), now).stream()
        .map(bucket -> bucket.texts("/metric").getOrDefault("le", ""))
        .filter(bound -> bound.matches("[0-9]+([.][0-9]+)?"))
        .mapToDouble(bound -> Double.parseDouble(bound) >= LARGE_BUCKET ? 1e-3 : 1)
        .min();
  }

  /**
   * The labels that tell requests apart. If they make too many series, those with most values go
   * first, such as a user's id.
   */
  private List<String> splitting(List<Map<String, String>> sample) {
    Collection<List<Map<String, String>>> byObject =
        sample.stream().collect(Collectors.groupingBy(targets::objectOf)).values();
    List<String> candidates =
        sample.stream()
            .flatMap(one -> one.keySet().stream())
            .distinct()
            .filter(label ->
                label.matches("[A-Za-z]\\w{0,62}")
                    && !HistogramLabels.isOfTheTarget(label)
                    && !CredentialNames.suggestsCredential(label))
            .filter(label ->
                namesARoute(label, sample)
                    || byObject.stream().anyMatch(own -> combinations(own, List.of(label)) > 1))
            .sorted(
                Comparator.comparing((String label) -> !HistogramLabels.namesTheWork(label))
                    .thenComparingLong(label -> combinations(sample, List.of(label)))
                    .thenComparing(label -> label))
            .toList();
    List<String> kept = new ArrayList<>();
    for (String label : candidates) {
      kept.add(label);
      if (combinations(sample, ScrapeTargets.and(kept, ScrapeTargets.ORIGIN)) > MOST_COMBINATIONS) {
        kept.removeLast();
      }
    }
    return kept;
  }

  /** The Prometheus operator puts the name of the scraped port into {@code endpoint}. */
  private static boolean namesARoute(String label, List<Map<String, String>> sample) {
    return label.equals("endpoint")
        ? sample.stream().anyMatch(one -> one.getOrDefault(label, "").contains("/"))
        : HistogramLabels.namesARoute(label);
  }

  private static long combinations(List<Map<String, String>> sample, List<String> labels) {
    return sample.stream()
        .map(one -> labels.stream().map(label -> one.getOrDefault(label, "")).toList())
        .distinct()
        .count();
  }

  private Stream<Series> rates(
      Signal signal, String suffix, double scale, List<String> labels, long window) {
    String query =
        "topk(%d, sum by (%s) (%s) > 0)"
            .formatted(
                2 * MOST_COMBINATIONS,
                String.join(",", ScrapeTargets.and(labels, ScrapeTargets.ORIGIN)),
                targets.withOrigin("rate(%s[%ds])".formatted(selector(suffix), window)));
    Map<Part, SortedMap<Long, Double>> parts = new LinkedHashMap<>();
    for (SystemAnswer answer : PrometheusSource.history(api, query, now)) {
      SortedMap<Long, Double> points = PrometheusApi.points(answer);
      points.values().removeIf(value -> !Double.isFinite(value));
      partOf(answer.texts("/metric"), labels)
          .ifPresent(part ->
              points.forEach((time, value) ->
                  parts
                      .computeIfAbsent(part, _ -> new TreeMap<>())
                      .merge(time, value * scale, Double::sum)));
    }
    return parts.entrySet().stream()
        .map(part ->
            new Series(
                signal,
                name(),
                targets.scope().namespace(),
                part.getKey().object(),
                name(),
                window,
                List.copyOf(part.getValue().keySet()),
                part.getValue().values().stream().map(Series::rounded).toList(),
                part.getKey().labels()));
  }

  private Optional<Part> partOf(Map<String, String> answered, List<String> labels) {
    Map<String, String> kept = new TreeMap<>(answered);
    kept.keySet().retainAll(labels);
    kept.replaceAll((_, value) -> ScrapeTargets.shown(value));
    ScrapeTargets.replicaSetOf(answered)
        .ifPresent(name -> kept.put(HistogramLabels.REPLICA_SET, name));
    return targets.objectOf(answered).map(object -> new Part(object, kept));
  }
}
