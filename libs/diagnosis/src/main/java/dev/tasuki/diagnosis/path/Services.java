package dev.tasuki.diagnosis.path;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.ApiSelectors;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Ties Services to their addresses, workloads and ports. */
public final class Services {
  private final Cluster cluster;

  private final Map<ApiObject, List<Workload>> backends = new HashMap<>();
  private final Map<Workload, List<ApiObject>> selecting = new HashMap<>();
  private final Map<String, ApiObject> byClusterIp = new HashMap<>();
  private final Map<String, List<Workload>> byPodIp = new HashMap<>();

  /** The labels of a workload's live pods and of its template. A Job without live pods has none. */
  private final Map<Workload, Set<Map<String, String>>> labels = new LinkedHashMap<>();

  Services(Cluster cluster, List<Workload> workloads) {
    this.cluster = cluster;
    cluster
        .all("Service")
        .forEach(service -> byClusterIp.putIfAbsent(service.text("/spec/clusterIP"), service));
    workloads.forEach(this::index);
  }

  private void index(Workload workload) {
    Set<Map<String, String>> own = new HashSet<>();
    for (Pod pod : workload.live()) {
      own.add(pod.resource().labels());
      byPodIp
          .computeIfAbsent(pod.resource().text("/status/podIP"), _ -> new ArrayList<>())
          .add(workload);
    }
    if (!workload.isJob() || !own.isEmpty()) {
      own.add(workload.podLabels());
    }
    labels.put(workload, own);
  }

  /** The members of a StatefulSet call each other as {@code POD.SERVICE}, without a namespace. */
  Address qualified(Address address, Workload caller) {
    String namespace = caller.namespace();
    boolean ofAMember =
        cluster
            .all("StatefulSet", namespace)
            .map(set ->
                Pattern.quote(set.name())
                    + "-[0-9]+\\."
                    + Pattern.quote(set.text("/spec/serviceName")))
            .anyMatch(address.host()::matches);
    return ofAMember
        ? new Address(address.host() + "." + namespace + ".svc", address.port())
        : address;
  }

  /** The Service behind a name, a cluster IP or the IP of one of its pods. */
  Optional<ApiObject> at(Address address, Workload caller) {
    if (!address.isIp()) {
      Address whole = address.host().contains(".") ? qualified(address, caller) : address;
      return cluster.find("Service", whole.namespace(caller.namespace()), whole.service());
    }
    return Optional.ofNullable(byClusterIp.get(address.host())).or(() -> ofPodAt(address, caller));
  }

  /**
   * A call to a pod's IP uses the pod's own port, so only a Service with the same port represents
   * that pod.
   */
  private Optional<ApiObject> ofPodAt(Address address, Workload caller) {
    return byPodIp.getOrDefault(address.host(), List.of()).stream()
        .filter(one -> !one.equals(caller))
        .flatMap(one -> of(one).stream())
        .filter(service -> offers(service, List.of(address.port())))
        .findFirst();
  }

  /** The Services that select its pods. */
  public List<ApiObject> of(Workload workload) {
    return selecting.computeIfAbsent(
        workload,
        _ ->
            cluster
                .all("Service", workload.namespace())
                .filter(service -> backends(service).contains(workload))
                .toList());
  }

  /** The Service of the only server of a namespace that has one of these ports. */
  public Optional<ApiObject> onlyServer(String namespace, List<Integer> ports) {
    List<ApiObject> offering =
        cluster.all("Service", namespace).filter(service -> offers(service, ports)).toList();
    return offering.stream().map(this::backends).distinct().count() == 1
        ? Optional.of(offering.getFirst())
        : Optional.empty();
  }

  /** The known call to one of these ports, or else one to the only such server of the namespace. */
  public Optional<Call> callTo(List<Integer> ports, Workload caller, List<Call> known) {
    for (Call call : known) {
      if (ports.contains(call.address().port())
          || call.service().filter(service -> offers(service, ports)).isPresent()) {
        return Optional.of(call);
      }
    }
    return onlyServer(caller.namespace(), ports).map(one -> Call.to(one, Optional.of(caller)));
  }

  /** The Services that a workload is configured to call. */
  Stream<ApiObject> calledBy(Workload caller) {
    return new ConfiguredCalls(cluster, this, caller)
        .find().stream().flatMap(call -> call.service().stream());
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
    return backends.computeIfAbsent(service, this::selectedBy);
  }

  private List<Workload> selectedBy(ApiObject service) {
    JsonNode selector = service.at("/spec/selector");
    if (selector.isEmpty()) {
      return List.of();
    }
    return labels.entrySet().stream()
        .filter(one -> one.getKey().namespace().equals(service.namespace()))
        .filter(one -> one.getValue().stream().anyMatch(own -> ApiSelectors.has(selector, own)))
        .map(Map.Entry::getKey)
        .toList();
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
        .flatMap(one -> Stream.of(one.findValues("containerPort"), one.findValues("port")))
        .flatMap(List::stream)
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
