package dev.tasuki.starter.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.run.listing.Overview;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.run.memo.Waiting;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class OverviewGaugesTest {
  private static final Instant NINE = Instant.parse("2026-11-22T09:00:00Z");
  private static final Overview QUIET =
      new Overview(new TreeMap<>(), List.of(), new Overview.Locks(0, 0, Optional.empty()));
  private static final Overview BUSY =
      new Overview(
          new TreeMap<>(Map.of(RunState.WAITING, 3L, RunState.HELD, 1L)),
          List.of(
              new Overview.Open(
                  Waiting.What.QUESTION, "node-replace", "@sre", 3, NINE.minusSeconds(90))),
          new Overview.Locks(2, 5, Optional.of(NINE.minusSeconds(600))));

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private Instant now = NINE;
  private Optional<Overview> seen = Optional.of(BUSY);

  @AutoClose
  private final OverviewGauges gauges = new OverviewGauges(this::see, () -> now, registry);

  private Overview see() {
    return seen.orElseThrow(
        () -> new RunbookException(RunbookError.TEMPORAL_UNREACHABLE, "Temporal does not answer"));
  }

  @Test
  void numbersAreOfTheLastLookAndAgesOfTheMomentTheyAreRead() {
    gauges.look();
    now = NINE.plusSeconds(10);
    assertThat(registry.scrape())
        .contains(
            "tasuki_runs{state=\"waiting\"} 3.0\n",
            "tasuki_runs{state=\"held\"} 1.0\n",
            "tasuki_runs{state=\"running\"} 0.0\n",
            "tasuki_questions{group=\"@sre\",runbook=\"node-replace\"} 3.0\n",
            "tasuki_questions_oldest_seconds{group=\"@sre\",runbook=\"node-replace\"} 100.0\n",
            "tasuki_locks 2.0\n",
            "tasuki_locks_waiting 5.0\n",
            "tasuki_locks_oldest_seconds 610.0\n",
            "use max, not sum");
  }

  @Test
  void temporalIsAskedLessOftenWhileNobodyReadsTheMetrics() {
    assertThat(gauges.isDue()).isTrue();
    gauges.look();
    now = NINE.plusSeconds(30);
    assertThat(gauges.isDue()).isFalse();
    now = NINE.plusSeconds(300);
    assertThat(gauges.isDue()).isTrue();

    gauges.look();
    assertThat(registry.scrape()).contains("tasuki_locks 2.0");
    now = NINE.plusSeconds(330);
    assertThat(gauges.isDue()).isTrue();
  }

  @Test
  void whatIsAnsweredIsGoneAtTheNextLook() {
    gauges.look();
    seen = Optional.of(QUIET);
    gauges.look();
    assertThat(registry.scrape())
        .doesNotContain("node-replace")
        .contains("tasuki_runs{state=\"waiting\"} 0.0\n", "tasuki_locks_oldest_seconds 0.0\n");
  }

  @Test
  void whatWasSeenLongAgoIsNoNumberAnyMore() {
    assertThat(registry.scrape())
        .contains("tasuki_overview_timestamp_seconds 0.0\n", "tasuki_locks NaN\n");
    gauges.look();
    seen = Optional.empty();
    now = NINE.plus(OverviewGauges.FRESH);
    gauges.look();
    assertThat(registry.scrape()).contains("tasuki_runs{state=\"held\"} 1.0\n");
    now = now.plus(Duration.ofSeconds(1));
    assertThat(registry.scrape())
        .contains(
            "tasuki_runs{state=\"held\"} NaN\n",
            "tasuki_questions_oldest_seconds{group=\"@sre\",runbook=\"node-replace\"} NaN\n",
            "tasuki_overview_timestamp_seconds 1.7953");
  }
}
