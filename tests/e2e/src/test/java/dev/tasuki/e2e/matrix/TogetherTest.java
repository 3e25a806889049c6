package dev.tasuki.e2e.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.processes.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class TogetherTest {
  /** A test's time limit is one interrupt; an update that no worker takes never returns. */
  @Test
  void anInterruptEndsTheWaitAndTheTasksThatWouldWaitForEver() {
    Thread test = Thread.currentThread();
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    Runnable stuck =
        () -> {
          var _ =
              Await.until(Duration.ofSeconds(10), () -> test.getState() == Thread.State.WAITING);
          test.interrupt();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            interrupted.complete(true);
          }
        };

    assertThatThrownBy(() -> Together.each(List.of(stuck), Runnable::run))
        .hasCauseInstanceOf(InterruptedException.class);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(interrupted.join()).isTrue();
  }
}
