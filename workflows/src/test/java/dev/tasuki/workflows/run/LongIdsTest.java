package dev.tasuki.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.workflows.breaker.BreakerWorkflow;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.memory.MemoryWorkflow;
import dev.tasuki.workflows.review.ReviewWorkflow;
import java.util.List;
import org.junit.jupiter.api.Test;

class LongIdsTest {
  /** A DNS name may be this long. */
  private static final String NAME = "prod-a/" + "a".repeat(253);

  @Test
  void everyWorkflowThatIsNamedAfterOutsideTextHasAnIdThatPostgresStores() {
    assertThat(
            List.of(
                LockWorkflow.idOf(NAME),
                BreakerWorkflow.idOf(NAME),
                MemoryWorkflow.idOf(NAME),
                ReviewWorkflow.idOf(NAME)))
        .allSatisfy(id -> assertThat(id).hasSize(255));
  }

  @Test
  void aListedLockOrBreakerIsFoundAgainByWhatItsIdSays() {
    String lock = LockWorkflow.idOf(NAME);
    String breaker = BreakerWorkflow.idOf(NAME);
    assertThat(LockWorkflow.idOf(LockWorkflow.keyOf(lock))).isEqualTo(lock);
    assertThat(BreakerWorkflow.idOf(BreakerWorkflow.targetOf(breaker))).isEqualTo(breaker);
  }
}
