package dev.tasuki.activities.systems.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds an Alertmanager among the Services of a cluster, and reads it through the API server. */
public record AlertmanagerInCluster(KubernetesClient client) {
  private static final int SERVICES = 10_000;
  private static final int USUAL_PORT = 9093;
  private static final Pattern NAME = Pattern.compile("[-a-z0-9]*alertmanager[-a-z0-9]*");

  /** The likeliest one, as {@code NAMESPACE/NAME:PORT}. */
  public Optional<String> find() {
    return new ObjectReads(client)
            .list(
                ObjectReads.SERVICE,
                new ObjectReads.Wanted("", "", "", SERVICES),
                item -> address(new ApiObject(item)))
            .stream()
            .flatMap(Optional::stream)
            // A headless Service is the same server once more.
            .min(
                Comparator.comparing((String one) -> one.matches(".*-(operated|headless):.*"))
                    .thenComparing(one -> !one.startsWith("monitoring/"))
                    .thenComparing(Comparator.naturalOrder()));
  }

  /** All alerts that it has, the silenced and inhibited ones too. */
  public List<JsonNode> alerts(String service) {
    String[] parts = service.split("/", 3);
    String path =
        "/api/v1/namespaces/%s/services/%s/proxy%s/api/v2/alerts"
            .formatted(parts[0], parts[1], parts.length > 2 ? "/" + parts[2] : "");
    JsonNode answer = new ObjectReads(client).json(path);
    if (!answer.isArray()) {
      throw new IllegalStateException(service + " did not answer with a list of alerts");
    }
    return answer.valueStream().toList();
  }

  static Optional<String> address(ApiObject service) {
    if (!NAME.matcher(service.name()).matches() || !service.namespace().matches("[-a-z0-9]+")) {
      return Optional.empty();
    }
    return service.list("/spec/ports").stream()
        .filter(
            port ->
                port.path("port").asInt() == USUAL_PORT
                    || port.path("targetPort").asInt() == USUAL_PORT)
        .findFirst()
        .map(
            port ->
                "%s/%s:%d"
                    .formatted(service.namespace(), service.name(), port.path("port").asInt()));
  }
}
