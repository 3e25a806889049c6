package dev.tasuki.activities.kubernetes.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases are those of the API server's eviction handler. */
final class BudgetsTest {
  @ParameterizedTest
  @CsvSource({
    "Running, True, IfHealthyBudget, 2, 0, true",
    "Running, True, AlwaysAllow, 2, 0, true",
    "Running, True, IfHealthyBudget, 3, 1, false",
    "Running, False, IfHealthyBudget, 2, 0, false",
    "Running, False, IfHealthyBudget, 1, 0, true",
    "Running, False, AlwaysAllow, 1, 0, false",
    "Pending, False, IfHealthyBudget, 1, 0, false"
  })
  void aPodWaitsOnlyWhereItsEvictionWouldBeRefused(
      String phase, String ready, String policy, int healthy, int allowed, boolean waits) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withNamespace("shop")
            .endMetadata()
            .withNewStatus()
            .withPhase(phase)
            .addNewCondition()
            .withType("Ready")
            .withStatus(ready)
            .endCondition()
            .endStatus()
            .build();
    PodDisruptionBudget budget =
        new PodDisruptionBudgetBuilder()
            .withNewMetadata()
            .withNamespace("shop")
            .endMetadata()
            .withNewSpec()
            .withNewSelector()
            .endSelector()
            .withUnhealthyPodEvictionPolicy(policy)
            .endSpec()
            .withNewStatus()
            .withDesiredHealthy(2)
            .withCurrentHealthy(healthy)
            .withDisruptionsAllowed(allowed)
            .endStatus()
            .build();

    assertThat(
            Budgets.askedFor(pod, List.of(budget)).stream()
                .anyMatch(it -> Budgets.refuses(it, pod)))
        .isEqualTo(waits);
  }
}
