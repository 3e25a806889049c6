package dev.tasuki.starter.console.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SharedReadTest {

  private final AtomicInteger reads = new AtomicInteger();
  private final Queue<Runnable> underWay = new ArrayDeque<>();
  private long seconds;
  private Function<Consumer<Integer>, Integer> read = _ -> reads.incrementAndGet();
  private final SharedRead<Integer> shared =
      new SharedRead<>(
          meanwhile -> read.apply(meanwhile),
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
  void anOldAnswerIsGivenWithItsAgeWhileTheNewOneIsSlow() {
    seconds = 600;
    assertThat(shared.get()).isNotDone();
    assertThat(known().value()).contains(1);
    assertThat(known().age()).contains(Duration.ofMinutes(10));
    assertThat(known().current()).isEmpty();

    underWay.remove().run();
    assertThat(known().current()).contains(2);
  }

  @Test
  void aReadThatTakesLongerThanItsAnswerIsUsableIsStillShown() {
    seconds = 30;
    assertThat(known().value()).contains(1);
    seconds = 90;
    underWay.remove().run();
    assertThat(known().value()).contains(2);
  }

  @Test
  void aFailureStandsBesideTheLastAnswerUntilAReadSucceeds() {
    RunbookException down =
        new RunbookException(RunbookError.TEMPORAL_UNREACHABLE, Text.literal("down"));
    read =
        _ -> {
          throw down;
        };
    seconds = 30;
    CompletableFuture<LastKnown<Integer>> patient = shared.lastKnown(Duration.ofHours(1));
    underWay.remove().run();
    assertThat(patient.join().value()).contains(1);
    assertThat(known().failure()).contains(down);

    read = _ -> 2;
    underWay.remove().run();
    assertThat(known().failure()).isEmpty();
  }

  @Test
  void aPartialAnswerReplacesAnOutdatedOne() {
    List<Integer> shown = new ArrayList<>();
    read =
        meanwhile -> {
          meanwhile.accept(7);
          known().value().ifPresent(shown::add);
          return 8;
        };
    seconds = 30;
    known().value().ifPresent(shown::add);
    underWay.remove().run();
    known().value().ifPresent(shown::add);
    assertThat(shown).containsExactly(1, 7, 8);
  }

  private LastKnown<Integer> known() {
    return shared.lastKnown(Duration.ZERO).join();
  }
}
