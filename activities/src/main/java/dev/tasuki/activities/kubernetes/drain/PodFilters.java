package dev.tasuki.activities.kubernetes.drain;

import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.catalogue.kubernetes.node.DrainNode;
import dev.tasuki.catalogue.kubernetes.node.DrainNode.Skipped;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides about each pod of a node as kubectl drain does, in its order: already terminating,
 * DaemonSet, static, local data, without a controller. The first that says no decides.
 */
final class PodFilters {
  private static final String STATIC_POD = "kubernetes.io/config.mirror";
  private static final String DAEMON_SET = "DaemonSet";

  private final KubernetesClient client;
  private final DrainNode.Input input;
  private final Instant now;

  PodFilters(KubernetesClient client, DrainNode.Input input, Instant now) {
    this.client = client;
    this.input = input;
    this.now = now;
  }

  /**
   * What is to become of the pods.
   *
   * @param whyLeft the reason of each pod that is left
   * @param forbidden why nothing may be evicted at all; empty if it may
   * @param lostForGood namespace and name of pods that nothing makes again
   * @param localDataLost namespace and name of pods whose local data goes with them
   */
  record Sorted(
      List<Pod> evict,
      List<Skipped> leave,
      List<Text> whyLeft,
      List<Text> forbidden,
      List<String> lostForGood,
      List<String> localDataLost) {}

  private sealed interface Verdict {
    record Evict(boolean lostForGood, boolean localDataLost) implements Verdict {}

    record Leave(Text reason) implements Verdict {}

    record Forbid(Text reason) implements Verdict {}
  }

  Sorted sort(List<Pod> pods) {
    Sorted sorted =
        new Sorted(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    for (Pod pod : pods) {
      switch (verdict(pod)) {
        case Verdict.Evict evict -> {
          sorted.evict().add(pod);
          if (evict.lostForGood()) {
            sorted.lostForGood().add(PodFields.nameOf(pod));
          }
          if (evict.localDataLost()) {
            sorted.localDataLost().add(PodFields.nameOf(pod));
          }
        }
        case Verdict.Leave(Text reason) -> {
          ObjectMeta named = pod.getMetadata();
          sorted.leave().add(new Skipped(named.getNamespace(), named.getName(), reason.english()));
          sorted.whyLeft().add(reason);
        }
        case Verdict.Forbid forbid -> sorted.forbidden().add(forbid.reason());
      }
    }
    return sorted;
  }

  private Verdict verdict(Pod pod) {
    if (terminatingForTooLong(pod, input, now)) {
      return new Verdict.Leave(Text.of("drain.terminating"));
    }
    Optional<OwnerReference> controller = Metadata.controllerOf(pod.getMetadata());
    boolean ofDaemonSet = controller.filter(c -> DAEMON_SET.equals(c.getKind())).isPresent();
    if (ofDaemonSet && !PodFields.finished(pod)) {
      String name = controller.get().getName();
      String version = String.valueOf(controller.get().getApiVersion());
      if (!version.startsWith("apps/")) {
        // Such as OpenKruise's, which kubectl looks for among those of Kubernetes and misses.
        return new Verdict.Leave(Text.of("drain.daemon-set-pod", name, version));
      }
      if (daemonSetExists(pod, name)) {
        return new Verdict.Leave(Text.of("drain.daemonset", name));
      }
      if (!input.force()) {
        return new Verdict.Forbid(Text.of("drain.no-daemonset", PodFields.nameOf(pod), name));
      }
    }
    if (pod.getMetadata().getAnnotations() != null
        && pod.getMetadata().getAnnotations().containsKey(STATIC_POD)) {
      return new Verdict.Leave(Text.of("part.static-pod-node"));
    }
    String incident = Tree.text(pod.getMetadata().getLabels(), QuarantinePods.LABEL);
    if (!incident.isEmpty() && !PodFields.finished(pod) && !input.force()) {
      return new Verdict.Forbid(Text.of("drain.evidence", PodFields.nameOf(pod), incident));
    }
    boolean localData = hasEmptyDir(pod) && !PodFields.finished(pod);
    if (localData && !input.deleteEmptyDir()) {
      return new Verdict.Forbid(Text.of("drain.has-emptydir", PodFields.nameOf(pod)));
    }
    boolean uncontrolled = controller.isEmpty() && !PodFields.finished(pod);
    if (uncontrolled && !input.force()) {
      return new Verdict.Forbid(Text.of("drain.no-controller", PodFields.nameOf(pod)));
    }
    return new Verdict.Evict(uncontrolled || (ofDaemonSet && !PodFields.finished(pod)), localData);
  }

  private boolean daemonSetExists(Pod pod, String name) {
    return client
            .apps()
            .daemonSets()
            .inNamespace(pod.getMetadata().getNamespace())
            .withName(name)
            .get()
        != null;
  }

  /** Whether the drain was told not to wait for such a pod: its kubelet does not answer. */
  static boolean terminatingForTooLong(Pod pod, DrainNode.Input input, Instant now) {
    return PodFields.terminating(pod)
        && input.skipTerminatingFor().isPresent()
        && FlatFields.moment(pod.getMetadata().getDeletionTimestamp())
            .plus(input.skipTerminatingFor().get())
            .isBefore(now);
  }

  private static boolean hasEmptyDir(Pod pod) {
    return pod.getSpec() != null
        && pod.getSpec().getVolumes() != null
        && pod.getSpec().getVolumes().stream()
            .map(Volume::getEmptyDir)
            .anyMatch(emptyDir -> emptyDir != null);
  }
}
