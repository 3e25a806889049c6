package dev.tasuki.diagnosis.snapshot;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Infers the owners of ReplicaSets whose kind is not read, such as Argo Rollouts, from what they
 * own.
 */
final class ReplicaSetOwners {
  private ReplicaSetOwners() {}

  static boolean hasUnknownOwner(ApiObject set) {
    return !set.owner().isEmpty() && !set.owner().startsWith("Deployment/");
  }

  static List<ApiObject> in(Cluster cluster) {
    Map<String, List<ApiObject>> byOwner =
        cluster
            .all("ReplicaSet")
            .filter(ReplicaSetOwners::hasUnknownOwner)
            .collect(Collectors.groupingBy(set -> set.namespace() + "/" + set.owner()));
    return new TreeMap<>(byOwner).values().stream().map(ReplicaSetOwners::ownerOf).toList();
  }

  private static ApiObject ownerOf(List<ApiObject> sets) {
    ApiObject newest = Collections.max(sets, Comparator.comparing(ApiObject::created));
    ObjectNode owner =
        Json.mapper()
            .createObjectNode()
            .put(ApiObject.INFERRED, true)
            .put("kind", newest.text("/metadata/ownerReferences/0/kind"));
    owner
        .putObject("metadata")
        .put("namespace", newest.namespace())
        .put("name", newest.text("/metadata/ownerReferences/0/name"));
    owner
        .putObject("spec")
        .put("replicas", sum(sets, "/spec/replicas"))
        .set("template", newest.at("/spec/template"));
    owner.putObject("status").put("availableReplicas", sum(sets, "/status/availableReplicas"));
    return new ApiObject(owner);
  }

  private static long sum(List<ApiObject> sets, String pointer) {
    return sets.stream().mapToLong(set -> set.number(pointer)).sum();
  }
}
