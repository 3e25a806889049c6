package dev.tasuki.activities.kubernetes.drain;

import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The disruption budgets of a cluster, and which pods they cover. */
final class Budgets {
  private static final int MOST = 2_000;
  private static final List<String> NOT_RUNNING = List.of("Pending", "Succeeded", "Failed");

  private final KubernetesClient client;

  Budgets(KubernetesClient client) {
    this.client = client;
  }

  List<PodDisruptionBudget> now() {
    return Listing.all(client.policy().v1().podDisruptionBudget().inAnyNamespace(), "", "", MOST);
  }

  /** The budgets that the eviction API would check; none for a pod that is not running. */
  static List<PodDisruptionBudget> askedFor(Pod pod, List<PodDisruptionBudget> all) {
    String phase = pod.getStatus() == null ? "" : String.valueOf(pod.getStatus().getPhase());
    if (NOT_RUNNING.contains(phase) || pod.getMetadata().getDeletionTimestamp() != null) {
      return List.of();
    }
    return all.stream().filter(budget -> covers(budget, pod)).toList();
  }

  /** Whether the eviction API would refuse now. A pod that is not Ready may go at no cost to it. */
  static boolean refuses(PodDisruptionBudget budget, Pod pod) {
    PodDisruptionBudgetStatus status =
        Objects.requireNonNullElseGet(budget.getStatus(), PodDisruptionBudgetStatus::new);
    int desired = Objects.requireNonNullElse(status.getDesiredHealthy(), 0);
    boolean met =
        desired > 0 && Objects.requireNonNullElse(status.getCurrentHealthy(), 0) >= desired;
    if (!PodFields.ready(pod)
        && (met || "AlwaysAllow".equals(budget.getSpec().getUnhealthyPodEvictionPolicy()))) {
      return false;
    }
    return Objects.requireNonNullElse(status.getDisruptionsAllowed(), 0) == 0;
  }

  static boolean covers(PodDisruptionBudget budget, Pod pod) {
    LabelSelector selector = budget.getSpec() == null ? null : budget.getSpec().getSelector();
    if (selector == null
        || !budget.getMetadata().getNamespace().equals(pod.getMetadata().getNamespace())) {
      return false;
    }
    Map<String, String> labels =
        pod.getMetadata().getLabels() == null ? Map.of() : pod.getMetadata().getLabels();
    return LabelSelectors.fits(Json.mapper().valueToTree(selector), labels);
  }
}
