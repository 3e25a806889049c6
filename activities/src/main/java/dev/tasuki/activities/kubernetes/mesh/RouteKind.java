package dev.tasuki.activities.kubernetes.mesh;

import dev.tasuki.activities.kubernetes.view.Tree;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Reads and writes the destinations of the two kinds of route. */
enum RouteKind {
  // Istio serves v1 only since 1.22, and v1beta1 before and after.
  ISTIO("networking.istio.io/v1beta1", "VirtualService", "http", "route"),
  GATEWAY("gateway.networking.k8s.io/v1", "HTTPRoute", "rules", "backendRefs");

  final String apiVersion;
  final String kind;
  private final String rulesKey;
  private final String backendsKey;

  RouteKind(String apiVersion, String kind, String rulesKey, String backendsKey) {
    this.apiVersion = apiVersion;
    this.kind = kind;
    this.rulesKey = rulesKey;
    this.backendsKey = backendsKey;
  }

  /** One destination. The host has a dot unless it is a Service of the route's namespace. */
  record Backend(int rule, String host, String subset, long weight) {
    String name() {
      return subset.isEmpty() ? host : host + "/" + subset;
    }
  }

  /** A host without the domain of the namespace that the object is in. */
  static String local(String host, HasMetadata object) {
    return host.replaceFirst(
        "\\." + object.getMetadata().getNamespace() + "(\\.svc(\\..*)?)?$", "");
  }

  boolean serves(GenericKubernetesResource route, String service) {
    return backends(route).stream().anyMatch(one -> one.host().equals(service))
        || Tree.texts(route, "spec", "hosts").stream()
            .anyMatch(host -> local(host, route).equals(service))
        || Tree.maps(route, "spec", "parentRefs").stream()
            .anyMatch(parent ->
                Tree.text(parent, "kind").equals("Service")
                    && Tree.text(parent, "name").equals(service));
  }

  List<Backend> backends(GenericKubernetesResource route) {
    List<Backend> all = new ArrayList<>();
    var rules = Tree.maps(route, "spec", rulesKey);
    for (int rule = 0; rule < rules.size(); rule++) {
      var backends = Tree.maps(rules.get(rule), backendsKey);
      for (Object one : backends) {
        all.add(
            new Backend(
                rule,
                local(host(one), route),
                Tree.text(one, "destination", "subset"),
                weight(one, backends.size())));
      }
    }
    return all;
  }

  private String host(Object backend) {
    return switch (this) {
      case ISTIO -> Tree.text(backend, "destination", "host");
      case GATEWAY ->
          Tree.text(backend, "name")
              + Tree.at(backend, "namespace").map(namespace -> "." + namespace).orElse("")
              + Tree.at(backend, "kind")
                  .filter(other -> !other.equals("Service"))
                  .map(other -> "." + other)
                  .orElse("");
    };
  }

  private long weight(Object backend, int among) {
    return switch (this) {
      case ISTIO -> among == 1 ? 100 : Tree.number(backend, "weight");
      case GATEWAY -> Tree.at(backend, "weight").isEmpty() ? 1 : Tree.number(backend, "weight");
    };
  }

  /** A merge patch replaces lists whole, so it repeats all else that the rules have. */
  Map<String, Object> patch(GenericKubernetesResource route, List<Long> weights) {
    var next = weights.iterator();
    var rules = Tree.maps(route, "spec", rulesKey);
    for (SortedMap<String, Object> rule : rules) {
      var backends = Tree.maps(rule, backendsKey);
      for (SortedMap<String, Object> one : backends) {
        long weight = next.next();
        if (weight != weight(one, backends.size())) {
          one.put("weight", weight);
          rule.put(backendsKey, backends);
        }
      }
    }
    return Map.of("spec", Map.of(rulesKey, rules));
  }
}
