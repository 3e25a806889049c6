package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Set;

/**
 * Counts the Ready pods of an object by its own status, which needs no right to list pods. The
 * count changes by itself, so it is an effect and never a fact of an approval.
 */
public final class ServingPods {
  private static final Set<String> OWNERS =
      Set.of("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job");

  private ServingPods() {}

  /** Of a pod or a workload. */
  public static long of(GenericKubernetesResource object) {
    return switch (object.getKind()) {
      case "Pod" ->
          Tree.maps(object, "status", "conditions").stream()
              .filter(one -> Tree.text(one, "type").equals("Ready"))
              .filter(one -> Tree.text(one, "status").equals("True"))
              .count();
      case "DaemonSet" -> Tree.number(object, "status", "numberReady");
      case "Job" -> Tree.number(object, "status", "ready");
      default -> Tree.number(object, "status", "readyReplicas");
    };
  }

  /** For approvers of a deletion; nothing if no pod goes with the object. */
  static List<Text> deletedWith(GenericKubernetesResource object, boolean orphans) {
    return object.getKind().equals("Pod") || (OWNERS.contains(object.getKind()) && !orphans)
        ? List.of(Text.of("stake.pods", of(object)))
        : List.of();
  }

  /**
   * For approvers of a scale-down. A StatefulSet removes by ordinal, the others unready pods first.
   */
  public static Text scaledDown(GenericKubernetesResource workload, long from, long to) {
    long serving = of(workload);
    long lost =
        workload.getKind().equals("StatefulSet")
            ? Math.min(serving, from - to)
            : Math.max(0, serving - to);
    return Text.of("stake.pods", lost);
  }
}
