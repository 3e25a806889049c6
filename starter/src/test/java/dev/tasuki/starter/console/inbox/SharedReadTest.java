package dev.tasuki.starter.console.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SharedReadTest {
  private static final Duration SPARE = Duration.ofSeconds(45);

  private final AtomicInteger reads = new AtomicInteger();
  private final Queue<Runnable> underWay = new ArrayDeque<>();
  private long seconds;
  private final SharedRead<Integer> shared =
      new SharedRead<>(
          reads::incrementAndGet,
          Duration.ofSeconds(3),
          Duration.ofSeconds(20),
          () -> Duration.ofSeconds(seconds).toNanos(),
          underWay::add);

  @BeforeEach
  void readOnce() {
    CompletableFuture<Integer> first = shared.get();
    underWay.remove().run();
    assertThat(first).isCompletedWithValue(1);
  }

  @Test
  void readersShareAnAnswerAndItsRenewal() {
    seconds = 5;
    assertThat(shared.get()).isCompletedWithValue(1);
    assertThat(shared.get()).isCompletedWithValue(1);
    assertThat(underWay).hasSize(1);
  }

  @Test
  void anOldAnswerStandsInOnlyWhileTheNewOneIsSlow() {
    seconds = 30;
    assertThat(shared.getWithin(Duration.ZERO, SPARE).join()).isEqualTo(1);

    CompletableFuture<Integer> patient = shared.getWithin(Duration.ofHours(1), SPARE);
    underWay.remove().run();
    assertThat(patient).isCompletedWithValue(2);
  }

  @Test
  void anAnswerThatIsTooOldIsNeverGiven() {
    seconds = 46;
    CompletableFuture<Integer> answer = shared.getWithin(Duration.ZERO, SPARE);
    assertThat(answer.copy().completeOnTimeout(0, 50, TimeUnit.MILLISECONDS).join()).isZero();
    underWay.remove().run();
    assertThat(answer).isCompletedWithValue(2);
  }
}
