package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** The subresource {@code scale} of a workload. */
final class Scales {
  static final List<Resource> OF =
      List.of(Resource.DEPLOYMENTS, Resource.REPLICA_SETS, Resource.STATEFUL_SETS);

  private Scales() {}

  static ObjectNode of(ObjectNode workload) {
    ObjectNode scale = workload.objectNode();
    scale.put("apiVersion", "autoscaling/v1").put("kind", "Scale");
    scale.set(
        "metadata",
        Fields.meta(workload)
            .deepCopy()
            .retain("name", "namespace", "uid", "resourceVersion", "creationTimestamp"));
    scale.putObject("spec").put("replicas", Fields.replicas(workload));
    scale.putObject("status").put("replicas", workload.at("/status/replicas").asInt());
    return scale;
  }

  /** A copy of the workload with the replicas and the preconditions of this scale. */
  static ObjectNode applied(ObjectNode scale, ObjectNode workload) {
    ObjectNode scaled = workload.deepCopy();
    Fields.meta(scaled).setAll(Fields.meta(scale).deepCopy().retain("uid", "resourceVersion"));
    // Clients leave a 0 out.
    scaled
        .withObject("/spec")
        .put("replicas", 0)
        .setAll(scale.withObject("/spec").deepCopy().retain("replicas"));
    return scaled;
  }
}
