package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pod cannot leave a cordoned node, since its PodDisruptionBudget allows no eviction even while
 * all pods are healthy. A budget that is used up by failing pods is only their symptom.
 */
public final class BudgetBlocksDrain implements ClusterRule {
  /** The budgets that would refuse the eviction of a pod of the workload for good. */
  public static List<ApiObject> blocking(Cluster cluster, Workload workload) {
    return cluster
        .all("PodDisruptionBudget", workload.namespace())
        .filter(budget ->
            !workload.resource().is("DaemonSet")
                && budget.at("/spec/selector").isObject()
                && LabelSelectors.fits(budget.at("/spec/selector"), workload.podLabels())
                && budget.number("/status/expectedPods") > 0
                && budget.number("/status/desiredHealthy") >= budget.number("/status/expectedPods"))
        .toList();
  }

  @Override
  public Stream<Suspect> check(Situation situation) {
    return situation.examined().stream()
        .flatMap(workload ->
            blocking(situation.cluster(), workload).stream()
                .flatMap(budget -> check(situation, workload, budget).stream()));
  }

  private static Optional<Suspect> check(Situation situation, Workload workload, ApiObject budget) {
    return workload.ready().stream()
        .filter(pod -> cordoned(situation.cluster(), pod))
        .findFirst()
        .map(pod -> suspect(situation, workload, budget, pod));
  }

  private static Suspect suspect(
      Situation situation, Workload workload, ApiObject budget, Pod pod) {
    long required = budget.number("/status/desiredHealthy");
    long expected = budget.number("/status/expectedPods");
    Text summary = Text.of("diagnosis.budget", budget, required, expected, pod, pod.node());
    return new Suspect(CauseKind.DISRUPTION_BUDGET, budget, summary)
        .in(workload)
        .at(pod.name(), "")
        .because(Phrases.written(situation, budget))
        .advise(Text.of("diagnosis.budget-advice", workload));
  }

  private static boolean cordoned(Cluster cluster, Pod pod) {
    return cluster
        .find("Node", "", pod.node())
        .filter(node -> node.at("/spec/unschedulable").asBoolean())
        .isPresent();
  }
}
