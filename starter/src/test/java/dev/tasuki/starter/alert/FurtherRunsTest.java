package dev.tasuki.starter.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.starter.alert.source.Alert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class FurtherRunsTest {
  private static final Instant BEGAN = Instant.parse("2026-11-22T12:00:00Z");

  private static Alert alert(String source, Instant since) {
    return new Alert(
        source,
        Alert.Status.FIRING,
        AlertSeverity.CRITICAL,
        "a1",
        List.of("1"),
        since,
        new AlertPlace("", "", "prod-a", List.of()),
        new TreeMap<>(),
        new TreeMap<>(),
        "",
        Map.of(),
        List.of(),
        Set.of());
  }

  @Test
  void anAlertThatIsPostedEveryMinuteForAWeekGetsFiveFurtherRunsWithGrowingPauses() {
    List<Long> minutes = new ArrayList<>();
    Instant ended = BEGAN;
    for (long minute = 1; minute < Duration.ofDays(7).toMinutes(); minute++) {
      Instant now = BEGAN.plus(Duration.ofMinutes(minute));
      if (FurtherRuns.due(alert("grafana", BEGAN), minutes.size(), ended, now)) {
        minutes.add(minute);
        ended = now;
      }
    }
    assertThat(minutes).containsExactly(1L, 3L, 33L, 273L, 993L);
  }

  @Test
  void aPostThatIsDeliveredTwiceGetsNoneAndALaterReminderGetsOne() {
    Instant ended = BEGAN.plusSeconds(10);
    Instant now = BEGAN.plusSeconds(600);
    assertThat(FurtherRuns.due(alert("cloudwatch", BEGAN), 0, ended, now)).isFalse();
    assertThat(FurtherRuns.due(alert("datadog", BEGAN), 0, ended, now)).isFalse();
    assertThat(FurtherRuns.due(alert("datadog", now), 0, ended, now)).isTrue();
  }
}
