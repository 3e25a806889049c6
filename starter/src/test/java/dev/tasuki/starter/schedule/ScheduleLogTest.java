package dev.tasuki.starter.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ScheduleLogTest {
  private static final Instant MIDNIGHT = Instant.parse("2027-01-04T00:00:00Z");
  private static final Schedule HOURLY =
      new Schedule("0 * * * *", "UTC", Optional.empty(), Optional.empty(), Optional.empty(), false);

  private final List<String> announced = new ArrayList<>();
  private ScheduleLog log = ScheduleLog.EMPTY;

  private static Instant at(int hour) {
    return MIDNIGHT.plus(Duration.ofHours(hour));
  }

  /** Each report comes from two starters, and the log is stored in between. */
  private void report(UnaryOperator<ScheduleLog> report) {
    for (int starter = 0; starter < 2; starter++) {
      ScheduleLog next = report.apply(log);
      next.toAnnounceSince(log).forEach(it -> announced.add(it.state()));
      log = Json.read(Json.write(next), ScheduleLog.class);
    }
  }

  private void run(int hour, String... states) {
    for (String state : states) {
      report(it ->
          it.with(new ScheduleResult(at(hour), state, Optional.of("run-" + hour), 1, Text.EMPTY)));
    }
  }

  private void observe(int hour, long skipped, boolean paused, Optional<Text> refusal) {
    report(it ->
        it.with(
            new ScheduleObservation(at(hour), MIDNIGHT, skipped, 0, "hourly", paused, refusal)));
  }

  private void observe(int hour, long skipped) {
    observe(hour, skipped, false, Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "SKIP, held, will be skipped unless the run r1",
    "SKIP, waiting, will be skipped unless the run r1",
    "WAIT, held, will wait until the run r1",
    "ALLOW, held,",
    "SKIP, running,",
    "SKIP, failed,"
  })
  void anOpenRunThatIsInTheWayOfTheNextStartIsNamed(
      Schedule.Overlap overlap, String state, @Nullable String said) {
    ScheduleLog log =
        ScheduleLog.EMPTY.with(
            new ScheduleResult(Instant.EPOCH, state, Optional.of("r1"), 1, Text.EMPTY));

    Optional<String> blocked = ScheduleOutlooks.blocked(overlap, log).map(Text::english);

    if (said == null) {
      assertThat(blocked).isEmpty();
    } else {
      assertThat(blocked.orElseThrow()).contains(said);
    }
  }

  @Test
  void aHealthyScheduleSaysNothingAndKeepsItsLastResults() {
    for (int hour = 0; hour < 12; hour++) {
      run(hour, "running", "waiting", hour % 2 == 0 ? "done" : "no-action");
    }

    assertThat(announced).isEmpty();
    assertThat(log.results()).hasSize(ScheduleLog.KEPT);
    assertThat(log.lastSuccess()).contains(at(11));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "failed",
        "check-failed",
        "refused",
        "denied",
        "incomplete",
        "unverified",
        "held",
        "terminated"
      })
  void aRepeatIsCountedAndOnlyAnnouncedAfterARecovery(String state) {
    for (int hour = 0; hour < 12; hour++) {
      run(hour, "running", state);
    }
    assertThat(log.failures()).isEqualTo(12);

    run(12, "done");
    assertThat(log.failures()).isZero();
    run(13, state);

    assertThat(announced).containsExactly(state, "done", state);
  }

  @Test
  void aRunCountsOnceAndALateReportDoesNotReopenIt() {
    run(1, "held", "running", "held", "aborted", "running");

    assertThat(announced).containsExactly("held", "aborted");
    assertThat(log.failures()).isOne();
    assertThat(log.openRuns()).isEmpty();
  }

  @Test
  void skipsAreCountedFromTheFirstLookAndDoNotPushOutTheOpenRun() {
    observe(0, 100);
    run(0, "waiting");
    assertThat(announced).isEmpty();

    for (int hour = 1; hour <= 20; hour++) {
      observe(hour, 100 + hour);
      observe(hour, 99 + hour);
    }

    assertThat(announced).containsExactly("skipped");
    assertThat(log.results())
        .map(it -> it.inWords().english())
        .containsExactly("skipped 20 times", "waiting");
  }

  @Test
  void onlyARunThatStartedAfterTheSkipIsARecovery() {
    observe(0, 0);
    observe(1, 1);
    run(0, "done");
    assertThat(announced).containsExactly("skipped");

    run(2, "done");
    assertThat(announced).containsExactly("skipped", "done");
  }

  @Test
  void aScheduleThatTemporalHasMadeAgainCountsAnew() {
    observe(0, 7);
    report(it ->
        it.with(new ScheduleObservation(at(1), at(1), 0, 0, "hourly", false, Optional.empty())));
    report(it ->
        it.with(new ScheduleObservation(at(5), at(1), 0, 3, "hourly", false, Optional.empty())));

    assertThat(announced).containsExactly("missed");
    assertThat(log.failures()).isEqualTo(3);
  }

  @Test
  void aRefusalIsAnnouncedBeforeAnyStartAndStopsCountingOnceItIsGone() {
    observe(0, 0, false, Optional.of(Text.literal("no rule")));
    observe(30, 0, false, Optional.of(Text.literal("no rule")));
    assertThat(log.failures()).isOne();

    observe(31, 0);
    assertThat(log.failures()).isZero();
    run(32, "done");

    assertThat(announced).containsExactly("not-started", "done");
  }

  @Test
  void aScheduleIsOverdueWithoutAnyResultButNotAfterASuccessOrForAPause() {
    observe(0, 0);
    assertThat(log.overdue(HOURLY, at(4))).hasHours(3);
    run(4, "done");
    assertThat(log.overdue(HOURLY, at(4))).isZero();

    run(5, "failed");
    observe(6, 0, true, Optional.empty());
    assertThat(log.failures()).isZero();
    assertThat(log.overdue(HOURLY, at(20))).isZero();

    observe(20, 0);
    assertThat(log.failures()).isOne();
    assertThat(log.overdue(HOURLY, at(22))).hasHours(1);
  }
}
