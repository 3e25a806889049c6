package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activity.Attempt;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.configuration.systems.SystemKind;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/** Chooses where a diagnosis gets its series. */
public final class MetricSources {
  public static final MetricSource NONE = (_, _, _) -> MetricSource.Found.NOTHING;

  /** A Service, as in {@code monitoring/prometheus:9090}. */
  private static final Pattern SERVICE = Pattern.compile("[-a-z0-9]+/[-a-z0-9]+:[0-9]+");

  private static final int CANDIDATES = 2;

  private MetricSources() {}

  /**
   * For a worker: the Prometheus that serves the target, else its Datadog, else the metrics API.
   */
  public static MetricSource configured(
      MonitoringApis apis, Attempt attempt, KubernetesClient client) {
    return (read, table, now) -> {
      Optional<PrometheusApi> prometheus = prometheus(apis, attempt);
      if (prometheus.isPresent()) {
        return new PrometheusSource(prometheus.get()).read(read, table, now);
      }
      return system(apis, attempt, SystemKind.DATADOG)
          .<MetricSource>map(DatadogSeries::new)
          .orElseGet(() -> new MetricsApiSource(client))
          .read(read, table, now);
    };
  }

  /** The one that serves the target. */
  public static Optional<PrometheusApi> prometheus(MonitoringApis apis, Attempt attempt) {
    return system(apis, attempt, SystemKind.PROMETHEUS)
        .map(client -> PrometheusApi.of(apis, client));
  }

  private static Optional<SystemClient> system(
      MonitoringApis apis, Attempt attempt, SystemKind kind) {
    return apis.systems().configured().serving(attempt.call().target(), kind).isEmpty()
        ? Optional.empty()
        : Optional.of(apis.systems().choose("", attempt, kind));
  }

  /**
   * For the command line.
   *
   * @param address a URL, a Service or {@code none}; absent to look for one in the cluster
   */
  public static MetricSource named(
      Optional<String> address,
      Map<String, String> labels,
      KubernetesClient client,
      Map<String, String> environment) {
    if (address.isEmpty()) {
      return found(client, labels);
    }
    if (address.get().equals("none")) {
      return NONE;
    }
    if (SERVICE.matcher(address.get()).matches()) {
      return new PrometheusSource(new PrometheusInCluster(client).at(address.get(), labels));
    }
    return new PrometheusSource(PrometheusAtUrl.of(address.get(), labels, environment));
  }

  /**
   * The first Prometheus of the cluster that has series, else the metrics API. The cluster is
   * searched once.
   */
  private static MetricSource found(KubernetesClient client, Map<String, String> labels) {
    PrometheusInCluster cluster = new PrometheusInCluster(client);
    AtomicReference<Optional<List<String>>> known = new AtomicReference<>(Optional.empty());
    return (read, table, now) -> {
      List<String> candidates =
          known.get().orElseGet(() -> cluster.candidates(read.scope().namespace()));
      known.set(Optional.of(candidates));
      List<Unread> refused = new ArrayList<>();
      for (String candidate : candidates.stream().limit(CANDIDATES).toList()) {
        MetricSource.Found found =
            new PrometheusSource(cluster.at(candidate, labels)).read(read, table, now);
        if (!found.series().isEmpty()
            || found.unchecked().stream().anyMatch(one -> one.why() == Unread.Why.SLOW)) {
          return found;
        }
        refused.addAll(found.unchecked());
      }
      return new MetricSource.Found(
          read.scope().isOfSinglePods()
              ? List.of()
              : new MetricsApiSource(client).read(read, table, now).series(),
          refused);
    };
  }
}
