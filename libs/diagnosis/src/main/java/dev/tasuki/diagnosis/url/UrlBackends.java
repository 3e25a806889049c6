package dev.tasuki.diagnosis.url;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindBackend;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the Services behind a URL: by routes, then by addresses, then by the cluster's DNS names.
 *
 * @param objects Services, Ingresses, HTTPRoutes and Gateways
 * @param unread the kinds of which some objects may be missing
 */
public record UrlBackends(List<ApiObject> objects, List<String> unread) {
  /** The annotation from which ExternalDNS makes public names. */
  public static final String PUBLIC_NAMES = "external-dns.alpha.kubernetes.io/hostname";

  /**
   * Never chooses among several Services.
   *
   * @param home the namespace of the alert; may be empty
   */
  public FindBackend.Output of(ProbedUrl url, String home) {
    List<Backend> found = url.http() ? byRoute(url) : List.of();
    if (found.isEmpty()) {
      found = byAddress(url);
    }
    if (found.isEmpty()) {
      found = byName(url, home);
    }
    boolean oneNamespace = found.stream().map(Backend::namespace).distinct().count() == 1;
    return new FindBackend.Output(
        oneNamespace ? found.getFirst().namespace() : "",
        found.size() == 1 ? "Service/" + found.getFirst().service() : "",
        unread);
  }

  private List<Backend> byRoute(ProbedUrl url) {
    List<ApiObject> gateways = all("Gateway").toList();
    List<RouteMatch> rules = new ArrayList<>();
    all("Ingress").forEach(ingress -> rules.addAll(IngressRules.match(ingress, url)));
    all("HTTPRoute").forEach(route -> rules.addAll(HttpRouteRules.match(route, gateways, url)));
    // Services may share the address of an ingress controller, on other ports.
    boolean otherPort = !List.of(0, 80, 443).contains(url.port());
    return otherPort && !byAddress(url).isEmpty() ? List.of() : RouteMatch.closest(rules);
  }

  /** The port only tells apart Services with one address, since a changed port may be the fault. */
  private List<Backend> byAddress(ProbedUrl url) {
    List<ApiObject> addressed = all("Service").filter(one -> hasAddress(one, url.host())).toList();
    String port = Integer.toString(url.port());
    return addressed.stream()
        .filter(one ->
            addressed.size() == 1 || one.at("/spec/ports").findValuesAsText("port").contains(port))
        .map(Backend::of)
        .toList();
  }

  private static boolean hasAddress(ApiObject service, String host) {
    return ApiFields.texts(service.at("/spec/clusterIPs")).contains(host)
        || ApiFields.texts(service.at("/spec/externalIPs")).contains(host)
        || isPublishedAs(service, host);
  }

  /** Whether this is the address or public name of the load balancer of a Service or Ingress. */
  static boolean isPublishedAs(ApiObject object, String host) {
    JsonNode balancers = object.at("/status/loadBalancer/ingress");
    return Stream.of(
            balancers.findValuesAsText("ip"),
            balancers.findValuesAsText("hostname"),
            List.of(object.annotation(PUBLIC_NAMES).split(",", -1)))
        .flatMap(List::stream)
        .anyMatch(name -> name.strip().replaceFirst("\\.$", "").equalsIgnoreCase(host));
  }

  private List<Backend> byName(ProbedUrl url, String home) {
    List<String> name = url.clusterName();
    if (name.size() > 1 && url.isSurelyInCluster()) {
      return List.of(new Backend(name.getLast(), name.get(name.size() - 2)));
    }
    List<Backend> atHome = named(name, home);
    if (!atHome.isEmpty() || name.isEmpty()) {
      return atHome;
    }
    if (name.size() > 1) {
      return named(name.subList(0, name.size() - 1), name.getLast());
    }
    // If the alert's namespace lacks the Service, one of that name elsewhere is another one.
    return all("Service")
        .filter(one -> home.isEmpty() && one.name().equals(name.getFirst()))
        .map(Backend::of)
        .toList();
  }

  /** Within a namespace, a name is that of a Service, or of a pod and its headless Service. */
  private List<Backend> named(List<String> name, String namespace) {
    return all("Service")
        .filter(one ->
            name.size() == 1 || (name.size() == 2 && one.text("/spec/clusterIP").equals("None")))
        .filter(one -> one.namespace().equals(namespace) && one.name().equals(name.getLast()))
        .map(Backend::of)
        .toList();
  }

  private Stream<ApiObject> all(String kind) {
    return objects.stream().filter(one -> one.is(kind));
  }
}
