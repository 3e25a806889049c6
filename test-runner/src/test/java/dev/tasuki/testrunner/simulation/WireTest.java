package dev.tasuki.testrunner.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WireTest {
  @Test
  void aValueArrivesWithTheTypesOfItsJson() {
    assertThat(new Wire().carry(List.of(1L, Duration.ofMinutes(1)), Object.class))
        .isEqualTo(List.of(1, "PT1M"));
  }
}
