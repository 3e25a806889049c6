package dev.tasuki.starter.breaker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.runs.breaker.StormAsk;
import dev.tasuki.runs.breaker.StormBoard;
import dev.tasuki.runs.breaker.StormLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StormShareTest {
  @ParameterizedTest
  @CsvSource({
    "10, false, 0, 8, 1, 1",
    "10, false, 3, 8, 1, 4",
    "20, false, 0, 16, 2, 2",
    "5, false, 0, 4, 0, 1",
    "1, false, 0, 1, 0, 0",
    "10, true, 0, 10, 0, 0",
    "10, true, 3, 10, 0, 3"
  })
  void severeAlertsThatComeAfterAStormOfMinorOnesGetWhatWasKeptOfTheLimit(
      int limit, boolean grouped, int reserve, int medium, int high, int critical) {
    StormLimits limits = new StormLimits(limit, Duration.ofHours(1), 2, Duration.ofMinutes(10));
    StormBoard board = StormBoard.empty("prod-a");
    List<Integer> started = new ArrayList<>();

    for (AlertSeverity severity :
        List.of(AlertSeverity.MEDIUM, AlertSeverity.HIGH, AlertSeverity.CRITICAL)) {
      StormShare share = new StormShare(severity, grouped, reserve);
      int before = board.starts().size();
      for (int number = 0; number < 30; number++) {
        String run = severity.word() + number;
        StormAsk ask =
            new StormAsk(
                "look",
                run,
                "Ill",
                false,
                List.of(),
                "",
                share.common(limits),
                List.of(run),
                share.reserve(limits));
        board = board.rule(ask, Instant.EPOCH).board();
      }
      started.add(board.starts().size() - before);
    }

    assertThat(started).containsExactly(medium, high, critical);
  }
}
