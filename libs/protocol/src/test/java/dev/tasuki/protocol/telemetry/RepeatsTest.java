package dev.tasuki.protocol.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RepeatsTest {
  private Instant now = Instant.parse("2026-11-22T03:00:00Z");
  private final List<String> log = new ArrayList<>();
  private final Repeats<String> repeats =
      new Repeats<>(() -> now, (line, count) -> log.add(line + count));

  private void fail(String line) {
    if (repeats.isFirst(line, line)) {
      log.add(line);
    }
  }

  @Test
  void anOutageOfTenMinutesIsFourLinesThatCountEveryFailure() {
    for (int second = 0; second < 600; second++) {
      fail("late after " + second + "ms");
      repeats.reportDue();
      now = now.plusSeconds(1);
    }
    repeats.close();

    assertThat(log)
        .containsExactly(
            "late after 0ms",
            "late after 60ms (60 more like this, the last at 2026-11-22T03:01:00Z)",
            "late after 300ms (240 more like this, the last at 2026-11-22T03:05:00Z)",
            "late after 599ms (299 more like this, the last at 2026-11-22T03:09:59Z)");
  }

  @Test
  void anotherStatusAndAFailureThatReturnsAfterHoursAreNews() {
    fail("it answers 500");
    fail("it answers 403");
    now = now.plus(Duration.ofHours(2));
    repeats.reportDue();
    fail("it answers 500");

    assertThat(log).containsExactly("it answers 500", "it answers 403", "it answers 500");
  }

  @Test
  void aCountIsWrittenBeforeOtherFailuresPushItOut() {
    fail("first");
    fail("first");
    for (int other = 0; other < 1_000; other++) {
      fail("failure " + other);
    }

    assertThat(log).contains("first (1 more like this, the last at 2026-11-22T03:00:00Z)");
  }
}
