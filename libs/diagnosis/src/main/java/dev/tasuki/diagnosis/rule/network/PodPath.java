package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.ApiSelectors;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The way of one pod's connection to a port of a Service, which a responder has asked about. */
public record PodPath(Cluster cluster, Pod caller, ApiObject service, int port) {
  /** What stops the connection: a policy, or else the Service itself. */
  public record Obstacle(ApiObject object, Text why) {}

  /** The first one that the connection meets on its way to any pod of the Service. */
  public Optional<Obstacle> obstacle() {
    Optional<JsonNode> offered =
        service.list("/spec/ports").stream()
            .filter(one -> one.path("port").asInt() == port)
            .filter(one -> one.path("protocol").asText("TCP").equals("TCP"))
            .findFirst();
    if (offered.isEmpty()) {
      return Optional.of(
          new Obstacle(service, Text.of("pod-path.no-port", service, Integer.toString(port))));
    }
    List<Workload> backends =
        cluster
            .all("Pod", service.namespace())
            .filter(pod -> ApiSelectors.has(service.at("/spec/selector"), pod.labels()))
            .map(pod -> new Workload(pod, List.of(new Pod(pod))))
            .toList();
    if (backends.isEmpty()) {
      return Optional.of(new Obstacle(service, Text.of("pod-path.no-pods", service)));
    }
    NetworkPolicies policies = new NetworkPolicies(cluster);
    var from = new NetworkPolicies.Peer(caller.resource().namespace(), caller.resource().labels());
    List<Obstacle> found = new ArrayList<>();
    for (ApiObject policy : policies.blockingLookups(from)) {
      found.add(new Obstacle(policy, Text.of("diagnosis.policy-dns", policy, caller.workload())));
    }
    for (Workload backend : backends) {
      var to = NetworkPolicies.Peer.of(backend);
      String callee = backend.pods().getFirst().workload();
      int number = Services.target(offered.get(), backend);
      Predicate<JsonNode> fits = NetworkPolicies.target(offered.get(), backend);
      for (ApiObject policy : policies.blocking("Egress", from, Optional.of(to), fits)) {
        found.add(
            new Obstacle(
                policy,
                Text.of("diagnosis.policy-egress", policy, caller.workload(), callee, number)));
      }
      for (ApiObject policy : policies.blocking("Ingress", to, Optional.of(from), fits)) {
        found.add(
            new Obstacle(
                policy,
                Text.of("diagnosis.policy-ingress", policy, callee, number, caller.workload())));
      }
    }
    return found.stream().findFirst();
  }
}
