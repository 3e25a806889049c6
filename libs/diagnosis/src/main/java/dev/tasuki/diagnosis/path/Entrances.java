package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The Ingresses and routes that lead to the subject, and the Gateways and classes behind them. */
public record Entrances(Situation situation) {
  private static final String GATEWAY_API = "gateway.networking.k8s.io";
  private static final int NAMESPACES = 4;

  public static final Read.Custom INGRESS_CLASSES =
      new Read.Custom("networking.k8s.io", "v1", "ingressclasses", "IngressClass", "");
  public static final Read.Custom GATEWAY_CLASSES =
      new Read.Custom(GATEWAY_API, "v1", "gatewayclasses", "GatewayClass", "");
  public static final String GATEWAY = "Gateway." + GATEWAY_API;

  /** A Gateway that a route wants to be attached to. */
  public record Parent(String namespace, String name) {}

  /** Classes are read only for what no controller is seen to serve. */
  public List<Read.Custom> reads() {
    List<Read.Custom> reads = new ArrayList<>();
    if (ingressesWithoutAddress().findAny().isPresent()) {
      reads.add(INGRESS_CLASSES);
    }
    routes()
        .flatMap(route -> parents(route).stream())
        .map(Parent::namespace)
        .filter(namespace -> namespace.matches("[a-z0-9][-a-z0-9]{0,62}"))
        .distinct()
        .limit(NAMESPACES)
        .forEach(namespace ->
            reads.add(new Read.Custom(GATEWAY_API, "v1", "gateways", "Gateway", namespace)));
    if (situation.cluster().all(GATEWAY).anyMatch(one -> !isProgrammed(one))) {
      reads.add(GATEWAY_CLASSES);
    }
    return reads;
  }

  /** Its own conditions come before those of its listeners. */
  public static boolean isProgrammed(ApiObject gateway) {
    return gateway.list("/status/conditions").stream()
        .filter(one -> one.path("type").asText().equals("Programmed"))
        .limit(1)
        .anyMatch(one -> one.path("status").asText().equals("True"));
  }

  public Stream<ApiObject> ingressesWithoutAddress() {
    return situation
        .cluster()
        .all("Ingress", situation.namespace())
        .filter(one -> one.list("/status/loadBalancer/ingress").isEmpty())
        .filter(one ->
            situation.isOfWholeNamespace()
                || situation.names(one)
                || Services.ofIngress(one).stream()
                    .anyMatch(backend -> isOfSubject(backend.path("name").asText())));
  }

  public Stream<ApiObject> routes() {
    return Routes.in(situation.cluster(), situation.namespace()).stream()
        .filter(one -> situation.isOfWholeNamespace() || isOfSubject(one.service()))
        .map(Routes.Destination::route)
        .distinct();
  }

  public static List<Parent> parents(ApiObject route) {
    return route.list("/spec/parentRefs").stream()
        .filter(one -> one.path("kind").asText("Gateway").equals("Gateway"))
        .map(one ->
            new Parent(one.path("namespace").asText(route.namespace()), one.path("name").asText()))
        .toList();
  }

  /** The workload that a fault of an entrance cuts off, if an object was named. */
  public Optional<Workload> behind() {
    return situation.isOfWholeNamespace()
        ? Optional.empty()
        : situation.subject().workloads().stream().findFirst();
  }

  private boolean isOfSubject(String service) {
    return situation.subject().services().stream().anyMatch(one -> one.name().equals(service));
  }
}
