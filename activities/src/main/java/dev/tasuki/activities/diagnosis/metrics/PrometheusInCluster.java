package dev.tasuki.activities.diagnosis.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a Prometheus among the Services of a cluster, and reaches it through the API server. */
record PrometheusInCluster(KubernetesClient client) {
  private static final int SERVICES = 10_000;
  private static final Pattern NAME =
      Pattern.compile("[-a-z0-9]*(prometheus|thanos-query)[-a-z0-9]*");

  /** Prometheus charts put "prometheus" in the name of every component that they install. */
  private static final Pattern OTHER_PROGRAM =
      Pattern.compile(
          ".*(operator|exporter|alertmanager|adapter|pushgateway|grafana|agent|kubelet|kube-(state|proxy|etcd|scheduler|controller)|coredns|thanos-(discovery|ruler|sidecar))[-a-z0-9]*");

  private static final List<String> USUAL_NAMESPACES =
      List.of("monitoring", "prometheus", "observability");

  /** Each as NAMESPACE/NAME:PORT, the likeliest first. */
  List<String> candidates(String home) {
    List<String> found = new ArrayList<>();
    if (!addServices("", found)) {
      Stream.concat(USUAL_NAMESPACES.stream(), Stream.of(home))
          .distinct()
          .forEach(namespace -> addServices(namespace, found));
    }
    // The operator's headless Service is the same server once more.
    found.sort(
        Comparator.comparing((String one) -> one.contains("-operated:"))
            .thenComparing(one -> !USUAL_NAMESPACES.contains(one.substring(0, one.indexOf('/'))))
            .thenComparing(one -> one.contains("thanos")));
    return found;
  }

  /** False if they may not be listed there. */
  private boolean addServices(String namespace, List<String> into) {
    try {
      new ObjectReads(client)
          .list(
              ObjectReads.SERVICE,
              new ObjectReads.Wanted(namespace, "", "", SERVICES),
              item -> address(new ApiObject(item)))
          .forEach(one -> one.ifPresent(into::add));
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN
          && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  private static Optional<String> address(ApiObject service) {
    if (!NAME.matcher(service.name()).matches() || !service.namespace().matches("[-a-z0-9]+")) {
      return Optional.empty();
    }
    boolean other =
        OTHER_PROGRAM.matcher(service.name()).matches() && !service.name().endsWith("-prometheus");
    return service.list("/spec/ports").stream()
        .filter(port -> !other && isOfTheApi(port))
        .findFirst()
        .map(
            port ->
                "%s/%s:%d"
                    .formatted(service.namespace(), service.name(), port.path("port").asInt()));
  }

  private static boolean isOfTheApi(JsonNode port) {
    return port.path("port").asInt() == 9090
        || port.path("targetPort").asInt() == 9090
        || Set.of("web", "http-web", "http").contains(port.path("name").asText());
  }

  /** With GET, which needs only the right to get {@code services/proxy}. */
  PrometheusApi at(String address, Map<String, String> labels) {
    String proxy = "/api/v1/namespaces/" + address.replace("/", "/services/") + "/proxy";
    return new PrometheusApi(
        (path, fields) -> {
          String query =
              fields.entrySet().stream()
                  .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                  .collect(Collectors.joining("&"));
          return SystemAnswer.of(address, new ObjectReads(client).json(proxy + path + "?" + query));
        },
        labels);
  }
}
