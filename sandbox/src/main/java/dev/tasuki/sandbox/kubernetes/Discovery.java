package dev.tasuki.sandbox.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The documents from which kubectl learns which resources the API has. */
final class Discovery {
  private static final String OPEN_API = "/openapi/v3";
  private static final List<String> VERBS =
      List.of("create", "delete", "get", "list", "patch", "update", "watch");
  private static final String IN_ALL =
      "pods|services|(daemon|replica|stateful)sets|deployments|(cron)?jobs";

  /** The resources by the path of their group and version, such as {@code /apis/apps/v1}. */
  private static final Map<String, List<Resource>> SERVED =
      Resource.ALL.stream()
          .collect(Collectors.groupingBy(Discovery::root, TreeMap::new, Collectors.toList()));

  private Discovery() {}

  /** Empty if no such document is at the path. */
  static Optional<Object> at(String path) {
    if (path.startsWith(OPEN_API + "/")) {
      return Optional.ofNullable(SERVED.get(path.substring(OPEN_API.length())))
          .map(Discovery::operations);
    }
    return switch (path) {
      case "/version" -> Optional.of(Map.of("major", "1", "minor", "35", "gitVersion", "v1.35.4"));
      case "/api" -> Optional.of(Map.of("kind", "APIVersions", "versions", List.of("v1")));
      case "/apis" -> Optional.of(groups());
      case OPEN_API -> Optional.of(index());
      default -> Optional.ofNullable(SERVED.get(path)).map(Discovery::resources);
    };
  }

  private static String root(Resource resource) {
    return (resource.group().isEmpty() ? "/api/" : "/apis/") + resource.apiVersion();
  }

  private static Object groups() {
    List<Object> groups = new ArrayList<>();
    for (List<Resource> resources : SERVED.values()) {
      Resource any = resources.getFirst();
      Object version = Map.of("groupVersion", any.apiVersion(), "version", any.version());
      if (!any.group().isEmpty()) {
        groups.add(
            Map.of("name", any.group(), "versions", List.of(version), "preferredVersion", version));
      }
    }
    return Map.of("kind", "APIGroupList", "apiVersion", "v1", "groups", groups);
  }

  private static Object resources(List<Resource> resources) {
    List<Object> entries = new ArrayList<>();
    for (Resource one : resources) {
      entries.add(
          Map.of(
              "name", one.plural(),
              "singularName", one.kind().toLowerCase(Locale.ROOT),
              "kind", one.kind(),
              "namespaced", one.namespaced(),
              "verbs", VERBS,
              "shortNames", shortNames(one),
              "categories", one.plural().matches(IN_ALL) ? List.of("all") : List.of()));
      if (Scales.OF.contains(one)) {
        entries.add(
            subresource(one.plural() + "/scale", "autoscaling", "Scale", "get", "patch", "update"));
      } else if (one.equals(Resource.PODS)) {
        entries.add(subresource("pods/eviction", "policy", "Eviction", "create"));
      }
    }
    String version = resources.getFirst().apiVersion();
    return Map.of("kind", "APIResourceList", "groupVersion", version, "resources", entries);
  }

  private static Object subresource(String name, String group, String kind, String... verbs) {
    return Map.of(
        "name",
        name,
        "group",
        group,
        "version",
        "v1",
        "kind",
        kind,
        "namespaced",
        true,
        "verbs",
        List.of(verbs));
  }

  private static List<String> shortNames(Resource resource) {
    return switch (resource.kind()) {
      case "ConfigMap" -> List.of("cm");
      case "CronJob" -> List.of("cj");
      case "DaemonSet" -> List.of("ds");
      case "Deployment" -> List.of("deploy");
      case "Event" -> List.of("ev");
      case "HorizontalPodAutoscaler" -> List.of("hpa");
      case "Ingress" -> List.of("ing");
      case "Namespace" -> List.of("ns");
      case "Node" -> List.of("no");
      case "PersistentVolume" -> List.of("pv");
      case "PersistentVolumeClaim" -> List.of("pvc");
      case "Pod" -> List.of("po");
      case "PodDisruptionBudget" -> List.of("pdb");
      case "ReplicaSet" -> List.of("rs");
      case "Service" -> List.of("svc");
      case "StatefulSet" -> List.of("sts");
      default -> List.of();
    };
  }

  private static Object index() {
    Map<String, Object> paths = new TreeMap<>();
    for (String root : SERVED.keySet()) {
      paths.put(root.substring(1), Map.of("serverRelativeURL", OPEN_API + root));
    }
    return Map.of("paths", paths);
  }

  /**
   * Says only that the server validates fields. Without schemas, {@code kubectl apply} computes its
   * patches from the types that it was built with.
   */
  private static Object operations(List<Resource> resources) {
    Map<String, Object> paths = new TreeMap<>();
    for (Resource one : resources) {
      Object patch =
          Map.of(
              "x-kubernetes-group-version-kind",
              Map.of("group", one.group(), "version", one.version(), "kind", one.kind()),
              "parameters",
              List.of(Map.of("name", "fieldValidation", "in", "query")));
      String scope = one.namespaced() ? "/namespaces/{namespace}/" : "/";
      paths.put(root(one) + scope + one.plural() + "/{name}", Map.of("patch", patch));
    }
    return Map.of("openapi", "3.0.0", "paths", paths);
  }
}
