package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activities.systems.service.ServiceAddress;
import dev.tasuki.activities.systems.service.ServiceConnector;
import dev.tasuki.configuration.systems.SystemKind;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Chooses where a diagnosis gets its series. */
public final class MetricSources {
  public static final MetricSource NONE = (_, _, _) -> MetricSource.Found.NOTHING;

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
      Map<String, String> environment,
      Locale language) {
    PrometheusInCluster cluster =
        new PrometheusInCluster(ServiceConnector.of(client, environment), labels, language);
    if (address.isEmpty()) {
      return cluster::discover;
    }
    if (address.get().equals("none")) {
      return NONE;
    }
    return ServiceAddress.parse(address.get())
        .map(cluster::at)
        .orElseGet(
            () -> new PrometheusSource(PrometheusAtUrl.of(address.get(), labels, environment)));
  }
}
