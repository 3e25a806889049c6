package dev.tasuki.diagnosis.path;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.ApiSelectors;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Ties Services to their addresses, workloads and ports. */
public final class Services {
  private final Cluster cluster;
  private final List<Workload> workloads;
  private final Map<ApiObject, List<Workload>> backends = new HashMap<>();

  Services(Cluster cluster, List<Workload> workloads) {
    this.cluster = cluster;
    this.workloads = workloads;
  }

  /** The Service behind a name, a cluster IP or the IP of one of its pods. */
  Optional<ApiObject> at(Address address, Workload caller) {
    if (!address.isIp()) {
      return cluster.find("Service", address.namespace(caller.namespace()), address.service());
    }
    Optional<ApiObject> byClusterIp =
        cluster
            .all("Service")
            .filter(service -> service.text("/spec/clusterIP").equals(address.host()))
            .findFirst();
    return byClusterIp.or(() -> ofPodAt(address, caller));
  }

  /**
   * A call to a pod's IP uses the pod's own port, so only a Service with the same port represents
   * that pod.
   */
  private Optional<ApiObject> ofPodAt(Address address, Workload caller) {
    return workloads.stream()
        .filter(
            one ->
                !one.equals(caller)
                    && one.live().stream()
                        .anyMatch(
                            pod -> pod.resource().text("/status/podIP").equals(address.host())))
        .flatMap(one -> of(one).stream())
        .filter(service -> offers(service, List.of(address.port())))
        .findFirst();
  }

  /** The Services that select its pods. */
  public List<ApiObject> of(Workload workload) {
    return cluster
        .all("Service", workload.namespace())
        .filter(service -> backends(service).contains(workload))
        .toList();
  }

  /** The Service of the only server of a namespace that has one of these ports. */
  public Optional<ApiObject> onlyServer(String namespace, List<Integer> ports) {
    List<ApiObject> offering =
        cluster.all("Service", namespace).filter(service -> offers(service, ports)).toList();
    return offering.stream().map(this::backends).distinct().count() == 1
        ? Optional.of(offering.getFirst())
        : Optional.empty();
  }

  public static boolean offers(ApiObject service, List<Integer> ports) {
    return service.list("/spec/ports").stream()
        .anyMatch(port -> ports.contains(port.path("port").asInt()));
  }

  /** An Ingress or a route sends requests to it. */
  public boolean isRoutedTo(ApiObject service) {
    return cluster
            .all("Ingress", service.namespace())
            .flatMap(ingress -> ofIngress(ingress).stream())
            .anyMatch(backend -> backend.path("name").asText().equals(service.name()))
        || Routes.in(cluster, service.namespace()).stream()
            .anyMatch(one -> one.service().equals(service.name()));
  }

  /** The workloads whose pods it selects, or would if they had some. */
  public List<Workload> backends(ApiObject service) {
    JsonNode selector = service.at("/spec/selector");
    return backends.computeIfAbsent(
        service,
        _ ->
            workloads.stream()
                .filter(
                    one ->
                        !selector.isEmpty()
                            && one.namespace().equals(service.namespace())
                            && (!one.isJob() || !one.live().isEmpty()))
                .filter(
                    one ->
                        ApiSelectors.has(selector, one.podLabels())
                            || one.live().stream()
                                .anyMatch(
                                    pod -> ApiSelectors.has(selector, pod.resource().labels())))
                .toList());
  }

  /** The ready endpoints of its EndpointSlices. */
  public List<JsonNode> endpoints(ApiObject service) {
    return cluster
        .all("EndpointSlice", service.namespace())
        .filter(slice -> service.name().equals(slice.labels().get("kubernetes.io/service-name")))
        .flatMap(slice -> slice.list("/endpoints").stream())
        .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean(true))
        .toList();
  }

  /** The ports that a workload's containers declare, or at which they are probed. */
  public static List<Integer> ports(Workload workload) {
    return workload.containers().stream()
        .flatMap(
            container ->
                Stream.concat(
                    container.findValues("containerPort").stream(),
                    container.findValues("port").stream()))
        .filter(JsonNode::isNumber)
        .map(JsonNode::asInt)
        .distinct()
        .toList();
  }

  /** The port of a workload to which a port of a Service sends; 0 for a name that it lacks. */
  public static int target(JsonNode port, Workload workload) {
    JsonNode target = port.has("targetPort") ? port.path("targetPort") : port.path("port");
    return target.isNumber()
        ? target.asInt()
        : workload.containers().stream()
            .flatMap(container -> ApiFields.list(container.path("ports")).stream())
            .filter(one -> one.path("name").equals(target))
            .mapToInt(one -> one.path("containerPort").asInt())
            .findFirst()
            .orElse(0);
  }

  /** The Services that an Ingress sends to, each with {@code name} and {@code port}. */
  public static List<JsonNode> ofIngress(ApiObject ingress) {
    return ingress.at("/spec").findValues("service");
  }
}
