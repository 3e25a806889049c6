package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A PodDisruptionBudget requires more pods than its workloads want, so it can never be met. */
public final class BudgetExceedsReplicas implements ClusterRule {
  @Override
  public Stream<Suspect> check(Situation situation) {
    // It fails no request, so it is no cause of another object's failure.
    return situation
        .cluster()
        .all("PodDisruptionBudget", situation.namespace())
        .filter(situation::names)
        .flatMap(budget -> check(situation, budget).stream());
  }

  private static Optional<Suspect> check(Situation situation, ApiObject budget) {
    List<Workload> covered = situation.subject().workloads();
    long required = budget.number("/status/desiredHealthy");
    long wanted = covered.stream().mapToLong(Workload::desired).sum();
    boolean allRead =
        Stream.of("Deployment", "StatefulSet")
            .allMatch(kind -> situation.cluster().hasAll(kind, budget.namespace()));
    // Pods of a controller that no rule knows are counted by the budget, and not here.
    if (!allRead
        || budget.number("/status/expectedPods") >= required
        || required <= wanted
        || budget.number("/status/currentHealthy") >= required) {
      return Optional.empty();
    }
    if (covered.isEmpty()) {
      return Optional.of(
          new Suspect(
                  CauseKind.DISRUPTION_BUDGET,
                  budget,
                  Text.of("capacity.budget-selects-nothing", budget, required))
              .because(Phrases.written(situation, budget))
              .advise(Text.of("capacity.budget-selects-nothing-advice")));
    }
    Workload workload = covered.getFirst();
    Suspect suspect =
        new Suspect(
                CauseKind.DISRUPTION_BUDGET,
                budget,
                Text.of("capacity.budget-exceeds", budget, required, workload, wanted))
            .in(workload)
            .because(Phrases.written(situation, budget))
            .because(Phrases.scaled(situation, workload));
    boolean autoscaled =
        !situation.cluster().hasAll("HorizontalPodAutoscaler", workload.namespace())
            || situation.cluster().autoscalersByName(workload).findAny().isPresent();
    boolean appliedTooFew =
        Writes.earlier(workload.resource(), "/spec/replicas")
            .filter(one -> one.asLong() < required)
            .isPresent();
    // One more than required, or the budget would still block every drain.
    return Optional.of(
        covered.size() == 1 && workload.resource().is("Deployment") && !autoscaled && !appliedTooFew
            ? suspect.fix(ProposedFix.scale(workload, required + 1, false))
            : suspect.advise(Text.of("capacity.budget-exceeds-advice", workload, required + 1)));
  }
}
