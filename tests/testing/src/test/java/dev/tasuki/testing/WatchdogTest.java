package dev.tasuki.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class WatchdogTest {
  @Test
  void itWatchesEveryTestWithoutBeingNamed() {
    assertThat(Thread.currentThread().getName()).isEqualTo("test");
  }

  @Test
  void aTestThatIgnoresTheInterruptFailsAllTheSame() {
    CompletableFuture<Void> never = new CompletableFuture<>();
    assertThatThrownBy(() -> Watchdog.watch(never::join, Duration.ZERO))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("no end after")
        .hasMessageContaining("aTestThatIgnoresTheInterruptFailsAllTheSame");
    never.complete(null);
  }

  @Test
  void aFailureArrivesAsItWasThrown() {
    AssertionError wrong = new AssertionError("expected 2");
    assertThatThrownBy(() ->
            Watchdog.watch(
                () -> {
                  throw wrong;
                },
                Duration.ofDays(1)))
        .isSameAs(wrong);
  }
}
