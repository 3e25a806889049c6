package dev.tasuki.activities.diagnosis.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.systems.service.JsonEndpoint;
import dev.tasuki.activities.systems.service.ServiceAddress;
import dev.tasuki.activities.systems.service.ServiceConnector;
import dev.tasuki.activities.systems.service.ServiceSearch;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a Prometheus behind a Service, for one command. It searches the cluster once, and connects
 * to each Service once. Thread-safe.
 */
final class PrometheusInCluster {
  /** Leaves time for the metrics API within one round of a snapshot. */
  private static final Duration CONNECT = Duration.ofSeconds(5);

  private static final int MOST_TRIED = 4;
  private static final Pattern NAME =
      Pattern.compile("[-a-z0-9]*(prometheus|thanos-query)[-a-z0-9]*");

  /** Prometheus charts put "prometheus" in the name of every component that they install. */
  private static final Pattern OTHER_PROGRAM =
      Pattern.compile(
          ".*(operator|exporter|alertmanager|adapter|pushgateway|grafana|agent|kubelet|kube-(state|proxy|etcd|scheduler|controller)|coredns|thanos-(discovery|ruler|sidecar))[-a-z0-9]*");

  private static final List<String> USUAL_NAMESPACES =
      List.of("monitoring", "prometheus", "observability");

  private final ServiceConnector connector;
  private final Map<String, String> labels;
  private final Locale language;
  private final Map<ServiceAddress, CompletableFuture<MetricSource>> sources =
      new ConcurrentHashMap<>();
  private Optional<List<ServiceAddress>> known = Optional.empty();

  PrometheusInCluster(ServiceConnector connector, Map<String, String> labels, Locale language) {
    this.connector = connector;
    this.labels = labels;
    this.language = language;
  }

  /** The Service that the user has named. */
  MetricSource at(ServiceAddress service) {
    return (read, table, now) -> connecting(service).join().read(read, table, now);
  }

  /** Reads the first Prometheus that has series and names the rest, or else the metrics API. */
  MetricSource.Found discover(Read.Metrics read, MetricTable table, Instant now) {
    List<ServiceAddress> candidates = candidates(read.scope().namespace());
    // A firewall costs its time-out only once if all are connected at the same time.
    List<CompletableFuture<MetricSource>> connections =
        candidates.stream().limit(MOST_TRIED).map(this::connecting).toList();
    List<Unread> unchecked = new ArrayList<>();
    for (int i = 0; i < connections.size(); i++) {
      MetricSource.Found found = connections.get(i).join().read(read, table, now);
      unchecked.addAll(found.unchecked());
      if (!found.series().isEmpty()
          || found.unchecked().stream().anyMatch(one -> one.why() == Unread.Why.SLOW)) {
        notAsked(read, candidates, i).ifPresent(unchecked::add);
        return new MetricSource.Found(found.series(), unchecked);
      }
    }
    notAsked(read, candidates, connections.size() - 1).ifPresent(unchecked::add);
    try {
      return new MetricSource.Found(
          read.scope().isOfSinglePods()
              ? List.of()
              : new MetricsApiSource(connector.client()).read(read, table, now).series(),
          unchecked);
    } catch (KubernetesClientException e) {
      // The same firewall often blocks the metrics API, whose failure must not hide the advice.
      unchecked.add(ReadFailures.unread(read.key(), CompletableFuture.failedFuture(e)));
      return new MetricSource.Found(List.of(), unchecked);
    }
  }

  private Optional<Unread> notAsked(Read.Metrics read, List<ServiceAddress> candidates, int last) {
    if (last == candidates.size() - 1) {
      return Optional.empty();
    }
    String rest =
        candidates.stream()
            .skip(last + 1L)
            .map(ServiceAddress::toString)
            .collect(Collectors.joining(", "));
    return Optional.of(
        unread(
            read,
            Unread.Why.TOO_MANY,
            Text.of("prometheus-service.several", candidates.get(last).toString(), rest)));
  }

  /** The likeliest comes first. */
  private synchronized List<ServiceAddress> candidates(String home) {
    if (known.isEmpty()) {
      List<ServiceAddress> found = new ArrayList<>();
      if (!addServices("", found)) {
        Stream.concat(USUAL_NAMESPACES.stream(), Stream.of(home))
            .distinct()
            .forEach(namespace -> addServices(namespace, found));
      }
      found.sort(
          Comparator.comparing((ServiceAddress one) -> !USUAL_NAMESPACES.contains(one.namespace()))
              .thenComparing(one -> one.name().contains("thanos")));
      known = Optional.of(found);
    }
    return known.orElseThrow();
  }

  /** False if they may not be listed there. */
  private boolean addServices(String namespace, List<ServiceAddress> into) {
    try {
      into.addAll(
          new ServiceSearch(
                  connector.client(),
                  PrometheusInCluster::isItsName,
                  PrometheusInCluster::isOfTheApi)
              .in(namespace));
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN
          && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  private static boolean isItsName(String name) {
    return NAME.matcher(name).matches()
        && (!OTHER_PROGRAM.matcher(name).matches() || name.endsWith("-prometheus"));
  }

  private static boolean isOfTheApi(JsonNode port) {
    return port.path("port").asInt() == 9090
        || port.path("targetPort").asInt() == 9090
        || Set.of("web", "http-web", "http").contains(port.path("name").asText());
  }

  private CompletableFuture<MetricSource> connecting(ServiceAddress service) {
    return sources.computeIfAbsent(
        service,
        _ -> CompletableFuture.supplyAsync(() -> connect(service), Thread::startVirtualThread));
  }

  /** If no route leads to it, each read of the source says why. */
  private MetricSource connect(ServiceAddress service) {
    try {
      JsonEndpoint endpoint = connector.connect(service, "/api/v1/query?query=1", CONNECT);
      return new PrometheusSource(
          new PrometheusApi(
              (path, fields) ->
                  SystemAnswer.of(service.toString(), endpoint.get(path + "?" + query(fields))),
              labels));
    } catch (RunbookException e) {
      Unread.Why why =
          e.error() == RunbookError.TARGET_DENIED ? Unread.Why.DENIED : Unread.Why.FAILED;
      Text said = Text.join(": ", service.toString(), e.text());
      return (read, _, _) -> new MetricSource.Found(List.of(), List.of(unread(read, why, said)));
    }
  }

  private static String query(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
        .collect(Collectors.joining("&"));
  }

  private Unread unread(Read.Metrics read, Unread.Why why, Text message) {
    return new Unread(read.key(), why, ShortText.of(message.in(language), 200));
  }
}
