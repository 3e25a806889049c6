package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.diagnosis.path.ClusterNames;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Works out which NetworkPolicies stop a connection. A rule with an ipBlock is taken to allow it.
 */
record NetworkPolicies(Cluster cluster) {
  private static final Peer DNS = new Peer(ClusterNames.NAMESPACE, ClusterNames.POD_LABELS);

  /** Pods with these labels in this namespace. */
  record Peer(String namespace, Map<String, String> labels) {
    static Peer of(Workload workload) {
      return new Peer(workload.namespace(), workload.podLabels());
    }
  }

  /**
   * The policies that isolate the pods in one direction, unless one of them allows the connection.
   *
   * @param direction {@code Ingress} or {@code Egress}
   * @param other absent for anybody at all
   * @param port says whether an entry of a rule's ports fits
   */
  List<ApiObject> blocking(
      String direction, Peer own, Optional<Peer> other, Predicate<JsonNode> port) {
    List<ApiObject> isolating =
        cluster
            .all("NetworkPolicy", own.namespace())
            .filter(policy ->
                ApiFields.texts(policy.at("/spec/policyTypes")).contains(direction)
                    && LabelSelectors.fits(policy.at("/spec/podSelector"), own.labels()))
            .sorted(Comparator.comparing(ApiObject::written).reversed())
            .toList();
    String peers = direction.equals("Ingress") ? "from" : "to";
    Predicate<JsonNode> isOther =
        peer -> other.isEmpty() || fits(peer, own.namespace(), other.get());
    boolean allowed =
        isolating.stream()
            .flatMap(policy -> policy.list("/spec/" + direction.toLowerCase(Locale.ROOT)).stream())
            .anyMatch(rule -> any(rule.path("ports"), port) && any(rule.path(peers), isOther));
    return allowed || !cluster.hasAll("NetworkPolicy", own.namespace()) ? List.of() : isolating;
  }

  /** The policies that keep the pods from the cluster's DNS. */
  List<ApiObject> blockingLookups(Peer own) {
    return blocking(
        "Egress", own, Optional.of(DNS), entry -> means(entry, 53, List.of("dns"), "UDP"));
  }

  /** Says whether an entry of a rule's ports means the one to which a Service's port sends. */
  static Predicate<JsonNode> target(JsonNode servicePort, Workload backend) {
    int number = Services.target(servicePort, backend);
    List<String> names =
        backend.containers().stream()
            .flatMap(one -> ApiFields.list(one.path("ports")).stream())
            .filter(one -> one.path("containerPort").asInt() == number)
            .map(one -> one.path("name").asText())
            .toList();
    return entry -> means(entry, number, names, servicePort.path("protocol").asText("TCP"));
  }

  /** Whether an entry of a rule's ports means this port, by its number or one of its names. */
  private static boolean means(JsonNode entry, int number, List<String> names, String protocol) {
    JsonNode port = entry.path("port");
    return entry.path("protocol").asText("TCP").equals(protocol)
        && (port.isMissingNode()
            || (port.isTextual()
                ? names.contains(port.asText())
                : number >= port.asInt() && number <= entry.path("endPort").asInt(port.asInt())));
  }

  private static boolean any(JsonNode entries, Predicate<JsonNode> fits) {
    return entries.isEmpty() || ApiFields.list(entries).stream().anyMatch(fits);
  }

  private boolean fits(JsonNode peer, String home, Peer other) {
    Map<String, String> labels =
        cluster
            .find("Namespace", "", other.namespace())
            .map(ApiObject::labels)
            .orElse(Map.of("kubernetes.io/metadata.name", other.namespace()));
    boolean namespace =
        peer.has("namespaceSelector")
            ? LabelSelectors.fits(peer.path("namespaceSelector"), labels)
            : home.equals(other.namespace());
    return peer.has("ipBlock")
        || (namespace && LabelSelectors.fits(peer.path("podSelector"), other.labels()));
  }
}
