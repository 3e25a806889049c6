package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A PodDisruptionBudget that has too few healthy pods, added to recordings of real clusters. */
final class BudgetTest {
  private static List<String> causes(
      String recording, String app, int required, int expected, int healthy) {
    String fields =
        """
        "spec":{"minAvailable":%1$d,"selector":{"matchLabels":{"app":"%2$s"}}},
        "status":{"desiredHealthy":%1$d,"expectedPods":%3$d,"currentHealthy":%4$d}\
        """
            .formatted(required, app, expected, healthy);
    Snapshot snapshot =
        Recordings.adding(Recordings.of(recording), "PodDisruptionBudget", "db", fields);
    return Recordings.causes(Recordings.about(snapshot, "PodDisruptionBudget/db"));
  }

  @Test
  void whatKeepsItsPodsFromBeingHealthyIsTheCause() {
    assertThat(causes("secret-not-there.broken", "db", 1, 1, 0))
        .isNotEmpty()
        .isEqualTo(
            Recordings.causes(
                Recordings.about(Recordings.of("secret-not-there.broken"), "Deployment/db")));
  }

  @Test
  void aBudgetThatRequiresMorePodsThanThereAreReplicasIsTheCause() {
    assertThat(causes("service-selector.healthy", "db", 2, 1, 1))
        .singleElement()
        .asString()
        .startsWith("disruption-budget PodDisruptionBudget/db");
    assertThat(causes("service-selector.healthy", "db", 1, 1, 1)).isEmpty();
  }

  @Test
  void aBudgetThatSelectsNothingIsTheCauseUnlessItCountsPodsOfAnotherController() {
    assertThat(causes("service-selector.healthy", "gone", 1, 0, 0))
        .containsExactly("disruption-budget PodDisruptionBudget/db manual");
    assertThat(causes("service-selector.healthy", "gone", 1, 2, 0)).isEmpty();
  }
}
