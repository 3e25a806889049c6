package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.EffectLog;
import dev.tasuki.sandbox.fake.Moment;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A sandbox cluster. Callers can add objects, make nodes unhealthy and hold requests. Every change
 * requested through its API is recorded.
 */
public interface KubernetesCluster extends AutoCloseable {
  /** Everything that was asked of the API to change, by whom the kubeconfig is. */
  EffectLog effects();

  /** Holds every request that matches, at the given moment. */
  Barrier hold(Predicate<KubernetesRequest> matcher, Moment moment);

  /** Adds a node, which is no recorded change. */
  void addNode(ObjectNode node);

  /** Adds a set of pods that are all alike. */
  void addReplicaSet(ObjectNode set);

  void addStatefulSet(ObjectNode set);

  void addDaemonSet(ObjectNode set);

  void addBudget(ObjectNode budget);

  /** Changes how many pods a budget keeps; 0 forbids nothing. */
  void budgetKeeps(String namespace, String name, int minAvailable);

  /** Says of a node whether it is Ready, as its kubelet would. */
  void nodeReady(String name, boolean ready);

  /**
   * Takes a node away, and its pods with it, as the cloud controller does when the instance is
   * gone.
   */
  void removeNode(String name);

  /** All nodes, by name. */
  List<? extends JsonNode> nodes();

  /** All pods, by namespace and name. */
  List<? extends JsonNode> pods();

  Optional<? extends JsonNode> node(String name);

  /**
   * A kubeconfig that reaches this API as who reads in the given context, which is the current one,
   * and as who changes in the context {@code CONTEXT-changes}.
   */
  String kubeconfig(String context);

  /** How a person reaches it with kubectl; absent where no kubectl can. */
  default Optional<ForPeople> forPeople(String context) {
    return Optional.empty();
  }

  /**
   * What a user needs to access the cluster.
   *
   * @param kubeconfig the file's content
   * @param kubectl a binary compatible with the cluster
   */
  record ForPeople(String kubeconfig, Path kubectl) {}

  @Override
  void close();
}
