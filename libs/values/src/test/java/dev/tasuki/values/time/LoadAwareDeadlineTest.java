package dev.tasuki.values.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoadAwareDeadlineTest {
  private long seconds;
  private double load;
  private final LoadAwareDeadline tenSeconds =
      new LoadAwareDeadline(
          Duration.ofSeconds(10), () -> Duration.ofSeconds(seconds).toNanos(), () -> load);

  @ParameterizedTest
  @CsvSource({"-1, 10", "0.2, 10", "1, 10", "4, 40", "500, 200"})
  void theLimitGrowsWithTheLoadAndNeverShrinks(double loadPerCore, long lasts) {
    load = loadPerCore;
    assertThat(secondsUntilItPasses()).isEqualTo(lasts);
  }

  @Test
  void onlyTheBusyPartOfAWaitIsDiscounted() {
    load = 4;
    seconds = 20;
    assertThat(tenSeconds.hasPassed()).isFalse();
    load = 1;
    assertThat(secondsUntilItPasses()).isEqualTo(25);
  }

  @Test
  void progressBeginsItAgain() {
    seconds = 9;
    assertThat(tenSeconds.hasPassed()).isFalse();
    tenSeconds.restart();
    assertThat(secondsUntilItPasses()).isEqualTo(19);
  }

  @Test
  void workThatIsDoneCountsAfterTheLimitAndWorkThatHangsDoesNot() throws Exception {
    seconds = 11;
    assertThat(tenSeconds.await(CompletableFuture.completedFuture("done"))).isEqualTo("done");
    assertThatThrownBy(() -> tenSeconds.await(new CompletableFuture<>()))
        .isInstanceOf(TimeoutException.class);
  }

  private long secondsUntilItPasses() {
    while (!tenSeconds.hasPassed()) {
      seconds++;
    }
    return seconds;
  }
}
