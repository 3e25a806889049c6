package dev.tasuki.activities.kubernetes.view;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;

/** Reads the name and lifecycle state of a pod. */
public final class PodFields {
  private PodFields() {}

  /** Such as {@code shop/api-1}. */
  public static String nameOf(Pod pod) {
    return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
  }

  /** Whether its deletion has been asked for. */
  public static boolean terminating(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() != null;
  }

  /** Whether its condition Ready is True. */
  public static boolean ready(Pod pod) {
    return pod.getStatus() != null
        && pod.getStatus().getConditions().stream()
            .anyMatch(one -> "Ready".equals(one.getType()) && "True".equals(one.getStatus()));
  }

  /** Whether its containers have ended for good. */
  public static boolean finished(Pod pod) {
    String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
    return "Succeeded".equals(phase) || "Failed".equals(phase);
  }

  /** What the whole pod requests, or else its containers together. */
  public static double requested(PodSpec spec, String resource) {
    double ofPod =
        spec.getResources() == null
            ? 0
            : FlatFields.amount(spec.getResources().getRequests(), resource);
    return ofPod > 0
        ? ofPod
        : spec.getContainers().stream()
            .mapToDouble(one -> FlatFields.amount(FlatPods.requests(one).getRequests(), resource))
            .sum();
  }
}
