package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What happens by itself in a cluster, from the live state each time: terminating pods end,
 * Deployments roll out, controllers make and end pods, the scheduler places them on nodes that are
 * Ready and not cordoned, and budgets follow.
 */
final class Controllers {
  private final ObjectStore store;
  private final DisruptionController budgets;
  private final DeploymentController deployments;
  private final Duration grace;
  private final Duration start;

  /** When a pod ends, or becomes Ready, by its UID. */
  private final Map<String, Instant> due = new TreeMap<>();

  private int made;

  /** Version of the store at the beginning of the last tick. */
  private long settled;

  /**
   * @param grace how long a pod takes to end
   * @param start how long a placed pod takes to become Ready
   */
  Controllers(ObjectStore store, DisruptionController budgets, Duration grace, Duration start) {
    this.store = store;
    this.budgets = budgets;
    this.deployments = new DeploymentController(store);
    this.grace = grace;
    this.start = start;
  }

  /** Marks a pod as terminating; the pod of a node that nobody hears of ends as any other. */
  void terminate(ObjectNode pod) {
    ObjectNode meta = Fields.meta(pod);
    meta.put("deletionTimestamp", store.now().plus(grace).toString());
    meta.put("deletionGracePeriodSeconds", Math.max(1, grace.toSeconds()));
    due.put(Fields.uid(pod), store.now().plus(grace));
    store.put(Resource.PODS, pod);
    budgets.recompute();
  }

  /** Deletes an object that is no pod, with the ReplicaSets and pods that it owns. */
  void delete(Resource resource, ObjectNode object) {
    store.remove(resource, Fields.key(object, resource));
    store
        .all(Resource.REPLICA_SETS, set -> Fields.ownedBy(set, Fields.uid(object)))
        .forEach(set -> delete(Resource.REPLICA_SETS, set));
    active(object).forEach(this::terminate);
  }

  /**
   * Takes every step that is due; where nothing has changed and nothing falls due, there is none.
   */
  void tick() {
    long version = store.version();
    Instant now = store.now();
    if (version == settled && due.values().stream().allMatch(now::isBefore)) {
      return;
    }
    settled = version;
    end();
    deployments.roll();
    replace();
    daemons();
    place();
    ready();
    report();
    deployments.report();
    budgets.recompute();
  }

  /** The node controller changes only the condition Ready: the rest is for the kubelet to write. */
  void markPodsNotReady(String node) {
    for (ObjectNode pod : store.all(Resource.PODS)) {
      if (pod.at("/spec/nodeName").asText().equals(node) && Fields.condition(pod, "Ready")) {
        for (JsonNode condition : pod.at("/status/conditions")) {
          if (condition.path("type").asText().equals("Ready")) {
            ((ObjectNode) condition)
                .put("status", "False")
                .put("lastTransitionTime", store.timestamp());
          }
        }
        store.put(Resource.PODS, pod);
      }
    }
    tick();
  }

  /** Writes into each set's status how many of its pods are there and Ready. */
  private void report() {
    for (Resource kind :
        List.of(Resource.REPLICA_SETS, Resource.STATEFUL_SETS, Resource.DAEMON_SETS)) {
      for (ObjectNode set : store.all(kind)) {
        ObjectNode status = status(kind, set);
        if (!status.equals(set.path("status"))) {
          set.set("status", status);
          store.put(kind, set);
        }
      }
    }
  }

  private ObjectNode status(Resource kind, ObjectNode set) {
    List<ObjectNode> pods = pods(set).filter(pod -> !Fields.terminating(pod)).toList();
    int ready = (int) pods.stream().filter(pod -> Fields.condition(pod, "Ready")).count();
    ObjectNode status = Json.mapper().createObjectNode();
    status.set("observedGeneration", set.at("/metadata/generation"));
    if (kind.equals(Resource.DAEMON_SETS)) {
      return status
          .put("desiredNumberScheduled", pods.size())
          .put("currentNumberScheduled", pods.size())
          .put("updatedNumberScheduled", pods.size())
          .put("numberReady", ready)
          .put("numberAvailable", ready);
    }
    status.put("replicas", pods.size()).put("readyReplicas", ready).put("availableReplicas", ready);
    return kind.equals(Resource.STATEFUL_SETS)
        ? status.put("updatedReplicas", pods.size())
        : status;
  }

  private void end() {
    Set<String> nodes = store.view(Resource.NODES).map(Fields::name).collect(Collectors.toSet());
    for (ObjectNode pod : store.view(Resource.PODS).toList()) {
      boolean over = Fields.terminating(pod) && isDue(pod);
      String node = pod.at("/spec/nodeName").asText("");
      boolean orphaned = !node.isEmpty() && !nodes.contains(node);
      if (over || orphaned) {
        due.remove(Fields.uid(pod));
        store.remove(Resource.PODS, Fields.key(pod, Resource.PODS));
      }
    }
  }

  private void replace() {
    for (ObjectNode set : store.all(Resource.REPLICA_SETS)) {
      List<ObjectNode> active = active(set);
      for (int i = active.size(); i < Fields.replicas(set); i++) {
        make(set, Fields.name(set) + "-" + suffix(), "");
      }
      active.stream().skip(Fields.replicas(set)).forEach(this::terminate);
    }
    for (ObjectNode set : store.all(Resource.STATEFUL_SETS)) {
      List<String> names =
          IntStream.range(0, Fields.replicas(set))
              .mapToObj(i -> Fields.name(set) + "-" + i)
              .toList();
      for (String name : names) {
        if (store.find(Resource.PODS, Fields.namespace(set) + "/" + name).isEmpty()) {
          make(set, name, "");
        }
      }
      active(set).stream()
          .filter(pod -> !names.contains(Fields.name(pod)))
          .forEach(this::terminate);
    }
  }

  private void daemons() {
    for (ObjectNode set : store.all(Resource.DAEMON_SETS)) {
      Set<String> served =
          pods(set).map(pod -> pod.at("/spec/nodeName").asText()).collect(Collectors.toSet());
      for (ObjectNode node : store.all(Resource.NODES, it -> !served.contains(Fields.name(it)))) {
        make(set, Fields.name(set) + "-" + suffix(), Fields.name(node));
      }
    }
  }

  private Stream<ObjectNode> pods(ObjectNode owner) {
    String uid = Fields.uid(owner);
    return store.view(Resource.PODS).filter(pod -> Fields.ownedBy(pod, uid));
  }

  /** Copies of the pods that count as replicas, with those last that would be ended first. */
  private List<ObjectNode> active(ObjectNode owner) {
    return pods(owner)
        .filter(pod -> !Fields.terminating(pod) && !Fields.finished(pod))
        .sorted(
            Comparator.comparing((ObjectNode pod) -> !Fields.condition(pod, "Ready"))
                .thenComparing(pod -> pod.at("/metadata/creationTimestamp").asText()))
        .map(ObjectNode::deepCopy)
        .toList();
  }

  private void make(ObjectNode owner, String name, String node) {
    ObjectNode pod = Manifests.podOf(owner, name);
    if (!node.isEmpty()) {
      pod.withObject("/spec").put("nodeName", node);
    }
    ObjectNode stored = store.create(Resource.PODS, pod);
    if (!node.isEmpty()) {
      due.put(Fields.uid(stored), store.now().plus(start));
    }
  }

  private String suffix() {
    return Integer.toString(0x5b2d1 + 7919 * ++made, 36);
  }

  private void place() {
    for (ObjectNode pod : store.all(Resource.PODS, it -> !it.path("spec").has("nodeName"))) {
      if (!Fields.terminating(pod)) {
        emptiestNode()
            .ifPresent(node -> {
              pod.withObject("/spec").put("nodeName", node);
              due.put(Fields.uid(pod), store.now().plus(start));
              store.put(Resource.PODS, pod);
            });
      }
    }
  }

  private Optional<String> emptiestNode() {
    Map<String, Long> pods =
        store
            .view(Resource.PODS)
            .collect(
                Collectors.groupingBy(
                    pod -> pod.at("/spec/nodeName").asText(), Collectors.counting()));
    return store
        .view(Resource.NODES)
        .filter(node -> Fields.condition(node, "Ready"))
        .filter(node -> !node.at("/spec/unschedulable").asBoolean(false))
        .map(Fields::name)
        .min(
            Comparator.comparingLong((String node) -> pods.getOrDefault(node, 0L))
                .thenComparing(Comparator.naturalOrder()));
  }

  private void ready() {
    for (ObjectNode pod :
        store.all(Resource.PODS, it -> it.at("/status/phase").asText().equals("Pending"))) {
      if (pod.at("/spec").has("nodeName") && !Fields.terminating(pod) && isDue(pod)) {
        due.remove(Fields.uid(pod));
        Manifests.running(pod);
        store.put(Resource.PODS, pod);
      }
    }
  }

  private boolean isDue(ObjectNode pod) {
    Instant at = due.get(Fields.uid(pod));
    return at == null || !at.isAfter(store.now());
  }
}
