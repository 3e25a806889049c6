package dev.tasuki.activities.dispatch;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.Heartbeats.Standing;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.values.error.RunbookError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TemporalAttemptTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  /** Answers every heartbeat alike and records what it said. */
  private static final class RecordingHeartbeats implements Heartbeats {
    private final BlockingQueue<SortedMap<String, Object>> beats = new LinkedBlockingQueue<>();
    private volatile Standing standing = Standing.CURRENT;

    @Override
    public Standing beat(SortedMap<String, Object> details) {
      beats.add(details);
      return standing;
    }
  }

  private static final TemporalAttempt.Pass FREE = _ -> {};
  private static final LineReports QUIET = new LineReports(_ -> {}, () -> 0);

  private final RecordingHeartbeats temporal = new RecordingHeartbeats();

  private TemporalAttempt attempt(Duration heartbeat) {
    return new TemporalAttempt(
        Calls.of(new TreeMap<>()),
        new Proven(false, "ichiro"),
        temporal,
        FREE,
        QUIET,
        LONG,
        heartbeat,
        System::nanoTime);
  }

  @Test
  void aFenceAsksTemporalEachTimeAndCarriesTheProgress() {
    try (TemporalAttempt attempt = attempt(Duration.ZERO)) {
      assertThat(attempt.sent()).isFalse();
      attempt.progress(Map.of("line", "first"));
      attempt.fence();
      attempt.fence();
      assertThat(attempt.sent()).isTrue();
    }
    assertThat(temporal.beats).hasSize(2).allMatch(beat -> "first".equals(beat.get("line")));
  }

  @Test
  void anAttemptThatTemporalGaveUpDoesNotPass() {
    temporal.standing = Standing.GONE;
    try (TemporalAttempt attempt = attempt(Duration.ZERO)) {
      assertRefused(RunbookError.FENCED, attempt::fence);
      assertThat(attempt.sent()).isFalse();
    }
  }

  @Test
  void anUnreachableTemporalLetsNothingPassButTheAttemptMayAskAgain() {
    temporal.standing = Standing.UNREACHABLE;
    try (TemporalAttempt attempt = attempt(Duration.ZERO)) {
      assertRefused(RunbookError.TEMPORAL_UNREACHABLE, attempt::fence);
      temporal.standing = Standing.CURRENT;
      attempt.fence();
      assertThat(attempt.sent()).isTrue();
    }
  }

  /** Answers the first so many heartbeats late, by the test's own clock. */
  private TemporalAttempt slow(int late) {
    AtomicLong clock = new AtomicLong();
    Heartbeats slow =
        details -> {
          if (temporal.beats.size() < late) {
            clock.addAndGet(Duration.ofSeconds(3).toNanos());
          }
          return temporal.beat(details);
        };
    return new TemporalAttempt(
        Calls.of(new TreeMap<>()),
        new Proven(false, "ichiro"),
        slow,
        FREE,
        QUIET,
        LONG,
        Duration.ZERO,
        clock::get);
  }

  @Test
  void aConfirmationThatTookLongIsAskedForAgain() {
    try (TemporalAttempt attempt = slow(1)) {
      attempt.fence();
      assertThat(attempt.sent()).isTrue();
    }
    assertThat(temporal.beats).hasSize(2);
  }

  @Test
  void whereTemporalIsAlwaysSlowNothingIsSent() {
    try (TemporalAttempt attempt = slow(100)) {
      assertRefused(RunbookError.TEMPORAL_UNREACHABLE, attempt::fence);
      assertThat(attempt.sent()).isFalse();
    }
  }

  @Test
  void anAttemptPastItsTimeDoesNotEvenAsk() {
    try (TemporalAttempt attempt =
        new TemporalAttempt(
            Calls.of(new TreeMap<>()),
            new Proven(false, "ichiro"),
            temporal,
            FREE,
            QUIET,
            Duration.ZERO,
            Duration.ZERO,
            System::nanoTime)) {
      assertRefused(RunbookError.FENCED, attempt::fence);
    }
    assertThat(temporal.beats).isEmpty();
  }

  @Test
  void heartbeatsGoOnByThemselvesWithTheLatestProgress() throws InterruptedException {
    try (TemporalAttempt attempt = attempt(Duration.ofMillis(30))) {
      attempt.progress(Map.of("line", "waiting"));
      SortedMap<String, Object> beat = temporal.beats.take();
      while (beat.isEmpty()) {
        beat = temporal.beats.take();
      }
      assertThat(beat).containsEntry("line", "waiting");
    }
  }

  @Test
  void aShortAttemptSendsNoHeartbeatBesidesItsFence() {
    for (int i = 0; i < 200; i++) {
      try (TemporalAttempt attempt = attempt(Duration.ofDays(1))) {
        attempt.fence();
      }
    }
    assertThat(temporal.beats).hasSize(200);
  }

  @Test
  void aCancelledChangeGoesOnWaitingForItsTargetButSendsNothingMore() throws InterruptedException {
    try (TemporalAttempt attempt = attempt(Duration.ofMillis(30))) {
      temporal.standing = Standing.CANCELLED;
      assertRefused(RunbookError.CANCELLED, attempt::fence);
      attempt.pause(Duration.ofMillis(1));
      temporal.beats.clear();
      assertThat(List.of(temporal.beats.take(), temporal.beats.take())).allMatch(Map::isEmpty);
    }
  }

  @Test
  void aCancellationEndsAnInterruptiblePauseAtOnce() {
    try (TemporalAttempt attempt = attempt(Duration.ofMillis(30)).interruptible(true)) {
      temporal.standing = Standing.CANCELLED;
      assertRefused(RunbookError.CANCELLED, () -> attempt.pause(LONG));
    }
  }

  @Test
  void whatALostAttemptSaidIsKeptUntilThisOneSpeaks() {
    SortedMap<String, Object> hint = new TreeMap<>(Map.of("instanceId", "i-1"));
    try (TemporalAttempt attempt =
        new TemporalAttempt(
            Calls.hinted(Calls.of(new TreeMap<>()), hint),
            new Proven(false, "ichiro"),
            temporal,
            FREE,
            QUIET,
            LONG,
            Duration.ZERO,
            System::nanoTime)) {
      attempt.fence();
    }
    assertThat(temporal.beats.peek()).containsEntry("instanceId", "i-1");
  }
}
