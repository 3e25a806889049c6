package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.ProtectedObjects;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;

/**
 * A container that runs.
 *
 * @param uid of its pod
 */
record RunningContainer(Pod pod, String uid, String container) {
  /**
   * It, as the identity that only reads sees it.
   *
   * @param action that is to do something in it
   * @param container empty for the pod's only one
   * @throws RunbookException {@code TARGET_NOT_FOUND}, {@code TARGET_INVALID}, {@code
   *     TARGET_UNTOUCHABLE}
   */
  static RunningContainer find(
      KubernetesClients clients,
      ActionCall call,
      String action,
      String namespace,
      String name,
      String container) {
    Pod pod = podToEnter(clients, call, action, namespace, name);
    List<String> all = pod.getSpec().getContainers().stream().map(Container::getName).toList();
    String which = container.isEmpty() && all.size() == 1 ? all.getFirst() : container;
    if (!all.contains(which)) {
      throw invalid(
          Text.of("container.ambiguous", namespace, name, String.join(", ", all), container));
    }
    if (!Containers.runs(pod, which)) {
      throw invalid(Text.of("container.stopped", which, namespace, name, Containers.state(pod)));
    }
    return new RunningContainer(pod, pod.getMetadata().getUid(), which);
  }

  /** The pod, which has to exist and must not be protected. */
  static Pod podToEnter(
      KubernetesClients clients, ActionCall call, String action, String namespace, String name) {
    Pod pod =
        pod(clients, call, namespace, name)
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_NOT_FOUND,
                    Text.of("pod.not-found", call.target().name(), namespace, name)));
    ProtectedObjects.check(
        clients, call, action, ObjectPlace.of(Kind.POD, namespace, name), Optional.of(pod));
    return pod;
  }

  /** The pod, as the identity that only reads sees it. */
  static Optional<Pod> pod(
      KubernetesClients clients, ActionCall call, String namespace, String name) {
    return Optional.ofNullable(
        clients.reading(call).pods().inNamespace(namespace).withName(name).get());
  }

  private static RunbookException invalid(Text why) {
    return new RunbookException(RunbookError.TARGET_INVALID, Text.of("pod.nothing-run", why));
  }
}
