package dev.tasuki.activities.hosting;

import static dev.tasuki.activities.hosting.Disruption.Reach.BY_VALUE;
import static dev.tasuki.activities.hosting.Disruption.Reach.NODE;
import static dev.tasuki.activities.hosting.Disruption.Reach.WORKLOAD;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The changes in a cluster that stop Tasuki's pods or cut them off. A cordon does neither. */
final class ClusterDisruptions {
  static final List<Disruption> ALL =
      List.of(
          node("kubernetes.drain-node", Map.of(), "node"),
          node("kubernetes.taint-node", Map.of("effect", "NoExecute"), "node"),
          node("kubernetes.delete", Map.of("kind", "Node"), "name"),
          node("aws.asg.replace-instance", Map.of(), "node"),
          pod("kubernetes.delete", Map.of("kind", "Pod"), "name"),
          pod("kubernetes.force-delete-pod", Map.of(), "pod"),
          pod("kubernetes.quarantine", Map.of(), "pods"),
          pod("kubernetes.exec", Map.of(), "pod"),
          workload("kubernetes.delete", Map.of()),
          workload("kubernetes.restart", Map.of()),
          workload("kubernetes.rollout", Map.of("op", "restart")),
          workload("kubernetes.rollout", Map.of("op", "undo")),
          workload("kubernetes.set-resources", Map.of()),
          workload("kubernetes.set-field", Map.of()),
          workload("kubernetes.patch", Map.of()),
          workload("kubernetes.apply", Map.of()),
          new Disruption("kubernetes.scale", Map.of(), WORKLOAD, ClusterDisruptions::scaledDown),
          new Disruption(
              "kubernetes.delete",
              Map.of("kind", "Namespace"),
              WORKLOAD,
              it -> pods(it, it.text("name"), _ -> true)),
          new Disruption(
              "helm.rollback",
              Map.of(),
              BY_VALUE,
              it ->
                  pods(
                      it,
                      it.text("releaseNamespace"),
                      pod -> pod.release().equals(it.text("release")))));

  private ClusterDisruptions() {}

  private static Disruption node(String action, Map<String, String> constants, String input) {
    return new Disruption(
        action,
        constants,
        NODE,
        it ->
            PreviewedChange.naming(
                it.podsInTarget(),
                pod -> pod.host().node().equals(it.text(input)),
                pods -> Text.of("hosting.node", it.text(input), pods)));
  }

  private static Disruption pod(String action, Map<String, String> constants, String input) {
    return new Disruption(
        action,
        constants,
        WORKLOAD,
        it -> pods(it, it.text("namespace"), pod -> it.texts(input).contains(pod.name())));
  }

  private static Disruption workload(String action, Map<String, String> constants) {
    return new Disruption(action, constants, WORKLOAD, ClusterDisruptions::ofWorkload);
  }

  private static Optional<Text> scaledDown(PreviewedChange change) {
    return change.value("replicas").asLong()
            < change.facts().path("replicas").asLong(Long.MAX_VALUE)
        ? ofWorkload(change)
        : Optional.empty();
  }

  private static Optional<Text> ofWorkload(PreviewedChange change) {
    String workload = change.text("kind") + "/" + change.text("name");
    return pods(change, change.text("namespace"), pod -> pod.workload().equals(workload));
  }

  static Optional<Text> pods(PreviewedChange change, String namespace, Predicate<OwnPod> hit) {
    if (change
        .clusters()
        .machine()
        .pod()
        .filter(it -> it.namespace().equals(namespace))
        .isEmpty()) {
      return Optional.empty();
    }
    return PreviewedChange.naming(
        change.podsInTarget(), hit, pods -> Text.of("hosting.pods", pods));
  }
}
