package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RunIdsTest {
  @Test
  void theIdOfAChildRunIsAWholeOne() {
    assertThat(RunIds.isWhole("node-replace:prod-a:7f3ak29q5d")).isTrue();
    assertThat(RunIds.isWhole("node-care:prod-a:7f3ak29q5d:replace")).isTrue();
    assertThat(RunIds.isWhole("7f3ak29q5d")).isFalse();
    assertThat(RunIds.isWhole("node-replace:prod-a")).isFalse();
  }

  @Test
  void longNamesGiveAnIdThatFitsAndStillEndsInItsHash() {
    String id = RunIds.of("a".repeat(150), "b".repeat(150), List.of("cause"));
    assertThat(id)
        .hasSizeLessThanOrEqualTo(255)
        .isNotEqualTo(RunIds.of("a".repeat(150), "b".repeat(151), List.of("cause")));
    assertThat(RunIds.hashOf(id)).isEqualTo(RunIds.hashOf(RunIds.of("a", "b", List.of("cause"))));
  }
}
