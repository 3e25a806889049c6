package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.util.Comparator;
import java.util.List;

/**
 * Gives each template of a Deployment a ReplicaSet, and moves the replicas to that of the present
 * template. {@link Controllers} makes and ends their pods.
 */
final class DeploymentController {
  private static final String REVISION = "deployment.kubernetes.io/revision";
  private static final String HASH = "pod-template-hash";

  private final ObjectStore store;

  DeploymentController(ObjectStore store) {
    this.store = store;
  }

  /** Takes the next step of every rollout. */
  void roll() {
    for (ObjectNode deployment : store.all(Resource.DEPLOYMENTS)) {
      List<ObjectNode> sets = sets(deployment);
      if (deployment.at("/spec/paused").asBoolean()) {
        scalePaused(deployment, sets);
        continue;
      }
      List<ObjectNode> old = sets.stream().filter(set -> !isPresent(set, deployment)).toList();
      ObjectNode present =
          sets.stream()
              .filter(set -> isPresent(set, deployment))
              .findFirst()
              .orElseGet(() -> store.create(Resource.REPLICA_SETS, newSet(deployment)));
      number(deployment, present, old);
      if (deployment.at("/spec/strategy/type").asText().equals("Recreate")) {
        recreate(deployment, present, old);
      } else {
        rollOn(deployment, present, old);
      }
      old.stream()
          .limit(Math.max(0, old.size() - deployment.at("/spec/revisionHistoryLimit").asInt(10)))
          .filter(set -> Fields.replicas(set) == 0 && !hasPods(set))
          .forEach(
              set -> store.remove(Resource.REPLICA_SETS, Fields.key(set, Resource.REPLICA_SETS)));
    }
  }

  /** Writes the status of every Deployment, from those of its ReplicaSets. */
  void report() {
    for (ObjectNode deployment : store.all(Resource.DEPLOYMENTS)) {
      List<ObjectNode> sets = sets(deployment);
      int wanted = Fields.replicas(deployment);
      int there = sum(sets, "/status/replicas");
      int ready = sum(sets, "/status/readyReplicas");
      int updated =
          sum(sets.stream().filter(set -> isPresent(set, deployment)).toList(), "/status/replicas");
      ObjectNode status =
          deployment
              .objectNode()
              .put("observedGeneration", deployment.at("/metadata/generation").asInt())
              .put("replicas", there)
              .put("updatedReplicas", updated)
              .put("readyReplicas", ready)
              .put("availableReplicas", ready)
              .put("unavailableReplicas", Math.max(0, sum(sets, "/spec/replicas") - ready));
      boolean available = ready >= wanted - unavailable(deployment);
      boolean done = updated == wanted && there == wanted && ready == wanted;
      status
          .putArray("conditions")
          .add(
              available
                  ? condition(deployment, "Available", "True", "MinimumReplicasAvailable")
                  : condition(deployment, "Available", "False", "MinimumReplicasUnavailable"))
          .add(
              deployment.at("/spec/paused").asBoolean()
                  ? condition(deployment, "Progressing", "Unknown", "DeploymentPaused")
                  : condition(
                      deployment,
                      "Progressing",
                      "True",
                      done ? "NewReplicaSetAvailable" : "ReplicaSetUpdated"));
      store.update(Resource.DEPLOYMENTS, deployment.set("status", status));
    }
  }

  /** A condition that holds already keeps its times. */
  private JsonNode condition(ObjectNode deployment, String type, String status, String reason) {
    for (JsonNode known : deployment.at("/status/conditions")) {
      if (known.path("reason").asText().equals(reason)) {
        return known;
      }
    }
    return deployment
        .objectNode()
        .put("type", type)
        .put("status", status)
        .put("reason", reason)
        .put("lastUpdateTime", store.timestamp())
        .put("lastTransitionTime", store.timestamp());
  }

  /** The ReplicaSets of a Deployment, oldest revision first. */
  private List<ObjectNode> sets(ObjectNode deployment) {
    return store
        .all(Resource.REPLICA_SETS, set -> Fields.ownedBy(set, Fields.uid(deployment)))
        .stream()
        .sorted(Comparator.comparingInt(DeploymentController::revision))
        .toList();
  }

  private static int revision(JsonNode set) {
    return set.at("/metadata/annotations").path(REVISION).asInt();
  }

  private static boolean isPresent(ObjectNode set, ObjectNode deployment) {
    return set.at("/metadata/labels").path(HASH).asText().equals(hash(deployment));
  }

  private static String hash(ObjectNode deployment) {
    String digest = Json.digest(Json.tree(deployment.at("/spec/template")));
    return digest.substring(digest.length() - 10);
  }

  private static ObjectNode newSet(ObjectNode deployment) {
    String hash = hash(deployment);
    ObjectNode set = Manifests.ownedBy(deployment, Fields.name(deployment) + "-" + hash);
    set.set("spec", deployment.withObject("/spec").deepCopy().retain("selector", "template"));
    set.withObject("/spec").put("replicas", 0);
    List.of("/metadata/labels", "/spec/selector/matchLabels", "/spec/template/metadata/labels")
        .forEach(labels -> set.withObject(labels).put(HASH, hash));
    return set;
  }

  /** The present ReplicaSet has the highest revision, also after a rollback. */
  private void number(ObjectNode deployment, ObjectNode present, List<ObjectNode> old) {
    int next = old.isEmpty() ? 1 : revision(old.getLast()) + 1;
    ObjectNode annotations = deployment.withObject("/metadata/annotations");
    annotations.put(REVISION, Integer.toString(Math.max(revision(present), next)));
    store.update(Resource.DEPLOYMENTS, deployment);
    annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
    present.withObject("/metadata/annotations").setAll(annotations);
  }

  /** A paused Deployment still scales, by its newest ReplicaSet. */
  private void scalePaused(ObjectNode deployment, List<ObjectNode> sets) {
    int missing = Fields.replicas(deployment) - sum(sets, "/spec/replicas");
    for (ObjectNode set : sets.reversed()) {
      int change = Math.max(missing, -Fields.replicas(set));
      scale(set, Fields.replicas(set) + change);
      missing -= change;
    }
  }

  private void recreate(ObjectNode deployment, ObjectNode present, List<ObjectNode> old) {
    old.forEach(set -> scale(set, 0));
    scale(present, old.stream().anyMatch(this::hasPods) ? 0 : Fields.replicas(deployment));
  }

  private void rollOn(ObjectNode deployment, ObjectNode present, List<ObjectNode> old) {
    int wanted = Fields.replicas(deployment);
    int room = wanted + surge(deployment) - sum(old, "/spec/replicas");
    scale(present, Math.min(wanted, Math.max(Fields.replicas(present), room)));
    int ready = ready(present) + old.stream().mapToInt(DeploymentController::ready).sum();
    int spare = Math.max(0, ready - (wanted - unavailable(deployment)));
    for (ObjectNode set : old) {
      int ending = Math.min(spare, ready(set));
      scale(set, ready(set) - ending);
      spare -= ending;
    }
  }

  /** The pods that are Ready and are to stay. */
  private static int ready(ObjectNode set) {
    return Math.min(Fields.replicas(set), set.at("/status/readyReplicas").asInt());
  }

  private static int surge(ObjectNode deployment) {
    return (int) Math.ceil(amount(deployment, "maxSurge"));
  }

  private static int unavailable(ObjectNode deployment) {
    int allowed = (int) Math.floor(amount(deployment, "maxUnavailable"));
    boolean stuck = deployment.at("/spec/strategy").has("rollingUpdate") && surge(deployment) == 0;
    return stuck ? Math.max(1, allowed) : allowed;
  }

  private static double amount(ObjectNode deployment, String limit) {
    String text = deployment.at("/spec/strategy/rollingUpdate").path(limit).asText("0");
    int number = Integer.parseInt(text.replace("%", ""));
    return text.endsWith("%") ? number * Fields.replicas(deployment) / 100.0 : number;
  }

  private static int sum(List<ObjectNode> sets, String field) {
    return sets.stream().mapToInt(set -> set.at(field).asInt()).sum();
  }

  private boolean hasPods(ObjectNode set) {
    return store.view(Resource.PODS).anyMatch(pod -> Fields.ownedBy(pod, Fields.uid(set)));
  }

  private void scale(ObjectNode set, int replicas) {
    set.withObject("/spec").put("replicas", replicas);
    store.update(Resource.REPLICA_SETS, set);
  }
}
