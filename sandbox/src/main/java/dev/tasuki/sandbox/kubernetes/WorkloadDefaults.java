package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;

/**
 * Fills in what the API server does. A template that has passed through kubectl then equals the one
 * that was written, so a rollback finds its ReplicaSet again.
 */
final class WorkloadDefaults {
  private static final String DEPLOYMENT =
      """
      {"revisionHistoryLimit": 10, "progressDeadlineSeconds": 600, "strategy": {"type": "RollingUpdate"}}
      """;
  private static final String ROLLING =
      """
      {"rollingUpdate": {"maxSurge": "25%", "maxUnavailable": "25%"}}
      """;
  private static final String TEMPLATE =
      """
      {"spec": {"restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "securityContext": {}}}
      """;

  private WorkloadDefaults() {}

  static void fill(Resource resource, ObjectNode workload) {
    ObjectNode spec = workload.withObject("/spec");
    if (Scales.OF.contains(resource)) {
      fill(spec, "{\"replicas\": 1}");
    }
    if (resource.equals(Resource.DEPLOYMENTS)) {
      fill(spec, DEPLOYMENT);
      if (spec.at("/strategy/type").asText().equals("RollingUpdate")) {
        fill(spec.path("strategy"), ROLLING);
      }
    }
    fill(spec.path("template"), TEMPLATE);
    spec.at("/template/spec/containers").forEach(one -> fill(one, "{\"resources\": {}}"));
    Fields.meta(workload).removeIf(JsonNode::isNull);
    if (spec.at("/template/metadata") instanceof ObjectNode metadata) {
      metadata.removeIf(value -> value.isNull() || (value.isObject() && value.isEmpty()));
    }
  }

  private static void fill(JsonNode given, String defaults) {
    fill(given, Json.read(defaults, JsonNode.class));
  }

  private static void fill(JsonNode given, JsonNode defaults) {
    if (given instanceof ObjectNode object) {
      defaults.forEachEntry((name, value) -> {
        if (object.hasNonNull(name)) {
          fill(object.get(name), value);
        } else {
          object.set(name, value);
        }
      });
    }
  }
}
