package dev.tasuki.runbook.trigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(LongSuite.RANDOM)
class ScheduleTimesTest {
  private static ScheduleTimes times(String cron, String zone) {
    return new ScheduleTimes(CronFields.of(cron), ZoneId.of(zone));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 2 * * *    | America/New_York    | 2027-03-13T00:00 | 03-13T07:30 03-14T07:00 03-15T06:30
          30 1 * * *    | America/New_York    | 2027-11-06T00:00 | 11-06T05:30 11-07T05:30 11-08T06:30
          30 * * * *    | America/New_York    | 2027-11-07T05:00 | 11-07T05:30 11-07T06:30 11-07T07:30
          30 * * * *    | America/New_York    | 2027-03-14T06:00 | 03-14T06:30 03-14T07:30 03-14T08:30
          0,30 2 * * *  | Europe/Berlin       | 2027-03-28T00:00 | 03-28T01:00 03-29T00:00 03-29T00:30
          15 2 * * *    | Australia/Lord_Howe | 2027-10-01T00:00 | 10-01T15:45 10-02T15:30 10-03T15:15
          0 0 13 * FRI  | UTC                 | 2027-01-02T00:00 | 01-08T00:00 01-13T00:00 01-15T00:00
          0 3 * * 1     | Asia/Tokyo          | 2027-01-01T00:00 | 01-03T18:00 01-10T18:00 01-17T18:00
          5/20 9 1 FEB * | UTC                | 2027-01-01T00:00 | 02-01T09:05 02-01T09:25 02-01T09:45
          """)
  void theNextTimesAreRightAlsoWhenTheClockChanges(
      String cron, String zone, String from, String inUtc) {
    ScheduleTimes times = times(cron, zone);
    Instant at = Instant.parse(from + ":00Z");
    for (String expected : inUtc.split(" ", -1)) {
      at = times.next(at).orElseThrow();
      assertThat(at).isEqualTo("2027-" + expected + ":00Z");
      assertThat(times.due(at.plusSeconds(60), Duration.ofMinutes(1))).contains(at);
      assertThat(times.due(at.plusSeconds(61), Duration.ofMinutes(1))).isEmpty();
      assertThat(times.due(at.minusMillis(1), Duration.ofMinutes(1))).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0,0",
    "7,0",
    "SUN,0",
    "MON-FRI,12345",
    "5-7,056",
    "SAT-SUN,06",
    "SUN-THU,01234",
    "sun-sat/2,0246",
    "SUN-SUN,0",
    "0-6,0123456",
    "1-7,0123456",
    "0-7,0123456",
    "*/2,0246",
    "1-5/2,135",
    "0-2,012"
  })
  void weekdaysCountAsInUnix(String field, String days) {
    assertThat(CronFields.of("0 0 * * " + field).weekdays())
        .map(String::valueOf)
        .containsExactly(days.split("(?<=.)(?=.)", -1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0 1|2 * * *", "0 1 * * *||0 2 * * *", "0 1-3/ * * *", "0 1- * * *"})
  void whatTheClockCouldNotFollowIsRefused(String line) {
    assertThatIllegalArgumentException().isThrownBy(() -> CronFields.of(line));
  }

  @Test
  void aChangedLineIsRefusedOrHasValuesInEachFieldAndIsDueAtItsNextTime() {
    List<String> pieces =
        List.of("* , - / | || 0 1 5 7 12 31 59 60 SUN FRI JAN ? L # @ é".split(" ", -1));
    Random random = new Random(Long.getLong("tasuki.fuzz.seed", 1));
    int rounds = LongSuite.isRunning() ? 20_000 : 1_000;
    int refused = 0;

    for (int round = 0; round < rounds; round++) {
      StringBuilder line =
          new StringBuilder(random.nextBoolean() ? "0 2 * * *" : "*/20 1-3 1,15 3 MON-FRI");
      for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
        int at = random.nextInt(line.length());
        line.replace(at, at + random.nextInt(2), pieces.get(random.nextInt(pieces.size())));
      }
      CronFields cron;
      try {
        cron = CronFields.of(line.toString());
      } catch (IllegalArgumentException _) {
        refused++;
        continue;
      } catch (RuntimeException e) {
        throw new AssertionError(line.toString(), e);
      }
      assertThat(List.of(cron.minutes(), cron.hours(), cron.days(), cron.months(), cron.weekdays()))
          .as(line.toString())
          .noneMatch(List::isEmpty);
      ScheduleTimes times = new ScheduleTimes(cron, ZoneId.of("Europe/Berlin"));
      times
          .next(Instant.parse("2027-03-27T12:00:00Z"))
          .ifPresent(at ->
              assertThat(times.due(at, Duration.ofMinutes(1))).as(line.toString()).contains(at));
    }

    assertThat(refused).isBetween(rounds / 10, rounds * 19 / 20);
  }

  @Test
  void aDayThatNeverComesHasNoNextTime() {
    assertThat(times("0 0 31 2 *", "UTC").next(Instant.EPOCH)).isEmpty();
    assertThat(times("0 0 29 2 *", "UTC").next(Instant.EPOCH)).isPresent();
  }

  @Test
  void aScheduleWithoutTheOptionalKeysKeepsItsDigest() {
    String released = "{\"cron\":\"0 3 * * 1\",\"zone\":\"UTC\"}";
    assertThat(Json.write(Json.read(released, Schedule.class))).isEqualTo(released);
  }
}
