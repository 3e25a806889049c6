package dev.tasuki.activities.kubernetes.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.GroupVersionForDiscovery;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads full objects for one step. An empty namespace means all namespaces. */
public record ClusterInventory(KubernetesClient client) {
  private static final int MOST = 20_000;
  private static final List<String> ROLLING = List.of("Deployment", "StatefulSet", "DaemonSet");

  /** Whether Tasuki can replace the pods of this workload, which is given as kind and name. */
  static boolean rolls(String workload) {
    return ROLLING.contains(workload.substring(0, workload.indexOf('/')));
  }

  /** The containers of a pod or of a workload's template, by their JSON Pointers. */
  static SortedMap<String, JsonNode> containers(ApiObject object) {
    String spec =
        switch (object.kind()) {
          case "Pod" -> "/spec/";
          case "CronJob" -> "/spec/jobTemplate/spec/template/spec/";
          default -> "/spec/template/spec/";
        };
    SortedMap<String, JsonNode> found = new TreeMap<>();
    for (String list : List.of(spec + "containers", spec + "initContainers")) {
      for (int i = 0; i < object.at(list).size(); i++) {
        found.put(list + "/" + i, object.at(list).get(i));
      }
    }
    return found;
  }

  /** Those that have not ended and are not being deleted. */
  List<Pod> pods(String namespace) {
    return list(definition("Pod"), namespace, "status.phase!=Succeeded,status.phase!=Failed")
        .stream()
        .map(Pod::new)
        .filter(Pod::live)
        .toList();
  }

  /** Whatever will start pods from a template. */
  List<ApiObject> workloads(String namespace) {
    return Stream.concat(ROLLING.stream(), Stream.of("CronJob"))
        .flatMap(kind -> all(kind, namespace).stream())
        .toList();
  }

  List<ApiObject> all(String kind, String namespace) {
    return list(definition(kind), namespace, "");
  }

  Optional<ApiObject> find(String kind, String namespace, String name) {
    return new ObjectReads(client).get(definition(kind), namespace, name).map(ApiObject::new);
  }

  /** Custom resources, in the best version that the cluster serves; none if it serves none. */
  public List<ApiObject> custom(String group, String kind, String namespace) {
    APIGroup served = client.getApiGroup(group);
    if (served == null) {
      return List.of();
    }
    // The server lists the versions of a group best first, and not every version has every kind.
    for (GroupVersionForDiscovery version : served.getVersions()) {
      Optional<ResourceDefinitionContext> found =
          ApiPaths.served(client, version.getGroupVersion(), kind);
      if (found.isPresent()) {
        return list(found.get(), namespace, "");
      }
    }
    return List.of();
  }

  private List<ApiObject> list(ResourceDefinitionContext of, String namespace, String fields) {
    return new ObjectReads(client)
        .list(
            of,
            new ObjectReads.Wanted(namespace, fields, "", MOST),
            item -> {
              // These are most of an object's size, and only of a policy is the last writer wanted.
              if (!of.getKind().equals("NetworkPolicy")) {
                item.withObjectProperty("metadata").remove(List.of("managedFields", "annotations"));
              }
              return new ApiObject(item.put("kind", of.getKind()));
            });
  }

  private ResourceDefinitionContext definition(String kind) {
    return ApiPaths.definition(client, ReviewedKinds.find(kind).orElseThrow().apiVersion(), kind);
  }
}
