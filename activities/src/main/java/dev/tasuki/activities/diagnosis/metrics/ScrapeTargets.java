package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.systems.monitoring.MetricLabels;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.diagnosis.metrics.MetricScope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the series that were scraped from the workloads of a scope, however Prometheus labels its
 * targets: by namespace and pod, or only by their address.
 *
 * @param places each list of matchers selects targets of the scope in one of these ways
 */
record ScrapeTargets(MetricScope scope, List<List<String>> places) {
  /** The label that {@link #withOrigin} adds. */
  static final String ORIGIN = "tasuki_origin";

  private static final List<String> NAMESPACES =
      List.of("namespace", "kubernetes_namespace", "k8s_namespace_name");
  private static final List<String> PODS =
      List.of("k8s_pod_name", "kubernetes_pod_name", "pod_name", "pod");

  /** Replaces the random end of a pod's name, so that the server adds up the pods of a release. */
  private static final String ANY_POD = "-xxxxx";

  /** A metric that the scope has, with the matchers that find its series. */
  record Metric(String name, List<String> matchers, long series) {}

  static ScrapeTargets find(PrometheusApi api, MetricScope scope, Instant now) {
    List<String> cluster = MetricLabels.matchers(api.labels());
    List<List<String>> places = new ArrayList<>();
    List<String> unlabelled = new ArrayList<>(cluster);
    for (String label : NAMESPACES) {
      places.add(and(cluster, MetricLabels.matchers(Map.of(label, scope.namespace())).getFirst()));
      unlabelled.add(label + "=\"\"");
    }
    List<String> byAddress = and(unlabelled, "instance=~\"%s\"".formatted(instances(scope)));
    // A job that scrapes nothing else also has the pods of earlier releases, whose addresses are
    // unknown.
    List<String> jobs =
        TargetInfo.jobs(
            api,
            "count by (job) (up{%s}) == count by (job) (up{%s})"
                .formatted(String.join(",", byAddress), String.join(",", unlabelled)),
            now);
    if (!jobs.isEmpty()) {
      places.add(and(unlabelled, TargetInfo.matcher(jobs)));
    }
    places.add(byAddress);
    return new ScrapeTargets(scope, places);
  }

  /** The metrics whose names match, each in the place where it has most series. */
  List<Metric> metrics(PrometheusApi api, String names, Instant now) {
    String query =
        IntStream.range(0, places.size())
            .mapToObj(i ->
                PrometheusSource.numbered(
                    "count by (__name__) ({__name__=~\"%s\",%s})"
                        .formatted(names, String.join(",", places.get(i))),
                    i))
            .collect(Collectors.joining(" or "));
    Map<String, Metric> found = new TreeMap<>();
    for (SystemAnswer counted : api.at(query, now)) {
      String name = counted.text("/metric/__name__");
      // The name goes into further queries.
      if (name.matches("[A-Za-z_][\\w:]{0,199}")) {
        found.merge(
            name,
            new Metric(
                name,
                places.get(PrometheusSource.number(counted, places.size())),
                (long) PrometheusApi.number(counted.at("/value"))),
            (first, later) -> later.series() > first.series() ? later : first);
      }
    }
    return List.copyOf(found.values());
  }

  /** Labels each series with the most exact name of its target. */
  String withOrigin(String series) {
    String named = series;
    for (String label : List.of("job", "app", "service")) {
      named =
          RowQuery.relabelled(
              named, ORIGIN, "$1", label, RowQuery.anyOf(names(scope).keySet().stream()));
    }
    named = RowQuery.relabelled(named, ORIGIN, "$1", "instance", instances(scope));
    for (String label : PODS) {
      named = RowQuery.relabelled(named, ORIGIN, "$1", label, "(.+)");
    }
    return RowQuery.relabelled(
        named, ORIGIN, "${1}" + ANY_POD, ORIGIN, "(.+-[4-9bcdf]{5,10})-[a-z0-9]{5}");
  }

  /** Kind and name of the workload or Service that a series with these labels comes from. */
  Optional<String> objectOf(Map<String, String> labels) {
    String origin = labels.getOrDefault(ORIGIN, "");
    return Optional.ofNullable(names(scope).getOrDefault(origin, scope.addresses().get(origin)))
        .or(() -> scope.workloadOf(origin));
  }

  static Optional<String> replicaSetOf(Map<String, String> labels) {
    return Optional.ofNullable(labels.get(ORIGIN))
        .filter(origin -> origin.endsWith(ANY_POD))
        .map(origin -> origin.substring(0, origin.length() - ANY_POD.length()));
  }

  /** Programs choose the values of their labels, and these are shown to users. */
  static String shown(String value) {
    return OutsideText.line(Masks.overLog(value), 100);
  }

  private static Map<String, String> names(MetricScope scope) {
    Map<String, String> names = new TreeMap<>();
    scope.objects().stream()
        .filter(object -> !object.startsWith("PersistentVolumeClaim/"))
        .forEach(object -> names.putIfAbsent(object.substring(object.indexOf('/') + 1), object));
    return names;
  }

  /** Its one group is the name of a Service, or an IP address. */
  private static String instances(MetricScope scope) {
    Stream<String> services =
        scope.objects().stream()
            .filter(object -> object.startsWith("Service/"))
            .map(object -> object.substring("Service/".length()));
    return RowQuery.anyOf(Stream.concat(services, scope.addresses().keySet().stream().sorted()))
        + "(?:[.]%s(?:[.]svc(?:[.][^:]*)?)?)?:[0-9]+"
            .formatted(scope.namespace().replaceAll("[^-a-z0-9]", ""));
  }

  static List<String> and(List<String> matchers, String more) {
    return Stream.concat(matchers.stream(), Stream.of(more)).toList();
  }
}
