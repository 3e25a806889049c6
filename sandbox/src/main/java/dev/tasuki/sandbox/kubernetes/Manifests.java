package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.recorded.RecordedStatus;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The objects of a small cluster, as an API server would show them. */
public final class Manifests {
  private Manifests() {}

  /** An object of any kind, with these fields beside its name. */
  public static Map<String, Object> named(
      String apiVersion, String kind, String name, Map<String, ?> fields) {
    Map<String, Object> object =
        new TreeMap<>(
            Map.of("apiVersion", apiVersion, "kind", kind, "metadata", Map.of("name", name)));
    object.putAll(fields);
    return object;
  }

  /**
   * A node that is Ready.
   *
   * @param zone such as {@code ap-northeast-1a}
   * @param instance id of its EC2 instance
   */
  public static ObjectNode node(String name, String zone, String instance) {
    ObjectNode node = Json.mapper().createObjectNode();
    ObjectNode meta = node.putObject("metadata");
    meta.put("name", name);
    meta.putObject("labels")
        .put("kubernetes.io/hostname", name)
        .put("kubernetes.io/os", "linux")
        .put("node.kubernetes.io/instance-type", "m5.large")
        .put("topology.kubernetes.io/zone", zone);
    node.putObject("spec").put("providerID", "aws:///" + zone + "/" + instance);
    for (String size : List.of("capacity", "allocatable")) {
      node.withObject("/status")
          .putObject(size)
          .put("cpu", "2")
          .put("memory", "8Gi")
          .put("pods", "29");
    }
    readiness(node, true);
    return node;
  }

  public static void readiness(ObjectNode node, boolean ready) {
    RecordedStatus.named(ready ? "node/ready" : "node/not-ready").giveTo(node);
  }

  /** A Deployment's ReplicaSet; the fake keeps the Deployment itself out of it. */
  public static ObjectNode replicaSet(String namespace, String name, int replicas) {
    return set(namespace, name, replicas);
  }

  /** A Deployment whose one container has its name. */
  public static ObjectNode deployment(String namespace, String name, int replicas) {
    ObjectNode deployment = set(namespace, name, replicas);
    Fields.meta(deployment).putObject("labels").put("app", name);
    deployment
        .withArray("/spec/template/spec/containers")
        .addObject()
        .put("name", name)
        .put("image", "registry.example/" + name + ":1");
    return deployment;
  }

  /** A StatefulSet: its pods come back under their old names. */
  public static ObjectNode statefulSet(String namespace, String name, int replicas) {
    return set(namespace, name, replicas);
  }

  /** A DaemonSet: a pod on every node. */
  public static ObjectNode daemonSet(String namespace, String name) {
    return set(namespace, name, 0);
  }

  /** A budget over the pods with label {@code app}. */
  public static ObjectNode budget(String namespace, String name, String app, int minAvailable) {
    ObjectNode budget = named(namespace, name);
    ObjectNode spec = budget.putObject("spec");
    spec.put("minAvailable", minAvailable);
    spec.putObject("selector").putObject("matchLabels").put("app", app);
    return budget;
  }

  private static ObjectNode set(String namespace, String name, int replicas) {
    ObjectNode set = named(namespace, name);
    ObjectNode spec = set.putObject("spec");
    spec.put("replicas", replicas);
    spec.putObject("selector").putObject("matchLabels").put("app", name);
    spec.putObject("template").putObject("metadata").putObject("labels").put("app", name);
    return set;
  }

  private static ObjectNode named(String namespace, String name) {
    ObjectNode object = Json.mapper().createObjectNode();
    object.putObject("metadata").put("name", name).put("namespace", namespace);
    return object;
  }

  /** A copy whose template has a container, without which an API server takes no set. */
  static ObjectNode withContainer(ObjectNode set) {
    ObjectNode whole = set.deepCopy();
    ObjectNode pod = whole.withObject("/spec/template/spec");
    if (!pod.has("containers")) {
      pod.putArray("containers")
          .addObject()
          .put("name", "main")
          .put("image", "registry.example/" + Fields.name(set) + ":1");
    }
    return whole;
  }

  /** A pod as its controller makes it: on no node yet. */
  static ObjectNode podOf(ObjectNode owner, String name) {
    ObjectNode pod = ownedBy(owner, name);
    ObjectNode template = withContainer(owner).withObject("/spec/template");
    Fields.meta(pod).setAll(Fields.meta(template).retain("annotations"));
    pod.putObject("spec")
        .put("terminationGracePeriodSeconds", 30)
        .setAll(template.withObject("/spec"));
    RecordedStatus.named("pod/pending").giveTo(pod);
    return pod;
  }

  /** The metadata of an object that a controller makes from its template. */
  static ObjectNode ownedBy(ObjectNode owner, String name) {
    ObjectNode object = named(Fields.namespace(owner), name);
    ObjectNode meta = Fields.meta(object);
    meta.set("labels", owner.at("/spec/template/metadata/labels").deepCopy());
    meta.putArray("ownerReferences")
        .addObject()
        .put("apiVersion", owner.path("apiVersion").asText())
        .put("kind", owner.path("kind").asText())
        .put("name", Fields.name(owner))
        .put("uid", Fields.uid(owner))
        .put("controller", true)
        .put("blockOwnerDeletion", true);
    return object;
  }

  static void running(ObjectNode pod) {
    RecordedStatus.named("pod/ready").giveTo(pod);
  }
}
