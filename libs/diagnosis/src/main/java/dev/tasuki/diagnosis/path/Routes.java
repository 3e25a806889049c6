package dev.tasuki.diagnosis.path;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Read;
import java.util.ArrayList;
import java.util.List;

/** Reads where the routes of the Gateway API and of Istio send requests. */
public final class Routes {
  private static final String HTTP_ROUTE = "HTTPRoute.gateway.networking.k8s.io";
  private static final String VIRTUAL_SERVICE = "VirtualService.networking.istio.io";

  /**
   * A Service that a route sends to.
   *
   * @param port 0 if none is given
   */
  public record Destination(ApiObject route, String namespace, String service, int port) {}

  private Routes() {}

  public static List<Read.Custom> reads(String namespace) {
    return List.of(
        new Read.Custom("gateway.networking.k8s.io", "v1", "httproutes", "HTTPRoute", namespace),
        new Read.Custom(
            "networking.istio.io", "v1beta1", "virtualservices", "VirtualService", namespace));
  }

  public static boolean isRoute(String kind) {
    return kind.equals(HTTP_ROUTE) || kind.equals(VIRTUAL_SERVICE);
  }

  /** Those that get a share of the requests. */
  public static List<Destination> in(Cluster cluster, String namespace) {
    List<Destination> all = new ArrayList<>();
    cluster.all(HTTP_ROUTE, namespace).forEach(route -> addBackends(route, all));
    cluster.all(VIRTUAL_SERVICE, namespace).forEach(route -> addDestinations(route, all));
    return all;
  }

  /** Where a mesh sends the requests for a Service instead. */
  static List<Destination> from(Cluster cluster, ApiObject service) {
    return in(cluster, service.namespace()).stream()
        .filter(one -> !one.service().equals(service.name()) && isFor(one.route(), service))
        .toList();
  }

  private static boolean isFor(ApiObject route, ApiObject service) {
    return ApiFields.texts(route.at("/spec/hosts")).stream()
            .map(host -> new Address(host, 0))
            .anyMatch(host -> host.surelyInCluster() && host.service().equals(service.name()))
        || route.list("/spec/parentRefs").stream()
            .anyMatch(parent ->
                parent.path("kind").asText().equals("Service")
                    && parent.path("name").asText().equals(service.name()));
  }

  private static void addBackends(ApiObject route, List<Destination> all) {
    for (JsonNode rule : route.list("/spec/rules")) {
      for (JsonNode backend : ApiFields.list(rule.path("backendRefs"))) {
        if (backend.path("kind").asText("Service").equals("Service")
            && backend.path("weight").asInt(1) > 0) {
          all.add(
              new Destination(
                  route,
                  backend.path("namespace").asText(route.namespace()),
                  backend.path("name").asText(),
                  backend.path("port").asInt()));
        }
      }
    }
  }

  /** Istio leaves a weight of 0 out, and a single destination needs none. */
  private static void addDestinations(ApiObject route, List<Destination> all) {
    for (JsonNode shares : route.at("/spec").findValues("route")) {
      for (JsonNode share : ApiFields.list(shares)) {
        Address host = new Address(share.at("/destination/host").asText(), 0);
        if (!host.host().isEmpty()
            && host.surelyInCluster()
            && (shares.size() == 1 || share.path("weight").asInt() > 0)) {
          all.add(
              new Destination(
                  route,
                  host.namespace(route.namespace()),
                  host.service(),
                  share.at("/destination/port/number").asInt()));
        }
      }
    }
  }
}
