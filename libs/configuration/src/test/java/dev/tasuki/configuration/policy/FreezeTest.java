package dev.tasuki.configuration.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.start.Target;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FreezeTest {
  private static final Target PROD =
      new Target("prod-a", "cluster", "prod", "eu-west-1", "production", "@sre");

  private static Freeze of(Freeze.When when, List<String> targets, List<String> environments) {
    return new Freeze("f", when, targets, environments, List.of(), "");
  }

  @Test
  void aNightThatBeginsOnAFridayEndsOnSaturdayMorning() {
    // 2026-11-27 is a Friday; Tokyo is nine hours ahead.
    Freeze.When nights =
        new Freeze.Weekly(
            List.of(DayOfWeek.FRIDAY),
            LocalTime.of(18, 0),
            LocalTime.of(6, 0),
            ZoneId.of("Asia/Tokyo"));
    Instant end = Instant.parse("2026-11-27T21:00:00Z");
    assertThat(nights.endIfOn(Instant.parse("2026-11-27T08:59:59Z"))).isEmpty();
    assertThat(nights.endIfOn(Instant.parse("2026-11-27T09:00:00Z"))).contains(end);
    assertThat(nights.endIfOn(Instant.parse("2026-11-27T20:59:59Z"))).contains(end);
    assertThat(nights.endIfOn(end)).isEmpty();
    assertThat(nights.endIfOn(Instant.parse("2026-11-28T12:00:00Z"))).isEmpty();
    assertThat(nights.inWords()).isEqualTo("fri 18:00 until 06:00 Asia/Tokyo");
  }

  private static FreezeAssert weekly(DayOfWeek day, String from, String until, String zone) {
    return new FreezeAssert(
        new Freeze.Weekly(
            List.of(day), LocalTime.parse(from), LocalTime.parse(until), ZoneId.of(zone)));
  }

  private record FreezeAssert(Freeze.When freeze) {
    FreezeAssert isOnAt(String... moments) {
      assertThat(moments).allMatch(moment -> freeze.endIfOn(Instant.parse(moment)).isPresent());
      return this;
    }

    FreezeAssert isOffAt(String... moments) {
      assertThat(moments).allMatch(moment -> freeze.endIfOn(Instant.parse(moment)).isEmpty());
      return this;
    }
  }

  @Test
  void aFreezeThatBeginsWhileTheClockJumpsBeginsWithTheJump() {
    // Berlin, 2027-03-28: 02:00 is 03:00, at 01:00 UTC.
    weekly(DayOfWeek.SUNDAY, "02:30", "03:15", "Europe/Berlin")
        .isOffAt("2027-03-28T00:59:59Z")
        .isOnAt("2027-03-28T01:00:00Z", "2027-03-28T01:14:59Z")
        .isOffAt("2027-03-28T01:15:00Z");
    // New York, 2027-03-14, at 07:00 UTC: until 02:30, which never comes.
    weekly(DayOfWeek.SATURDAY, "20:00", "02:30", "America/New_York")
        .isOnAt("2027-03-14T06:59:59Z")
        .isOffAt("2027-03-14T07:00:00Z");
    // Both ends are left out.
    weekly(DayOfWeek.SUNDAY, "02:10", "02:50", "Europe/Berlin")
        .isOffAt("2027-03-28T00:59:59Z", "2027-03-28T01:00:00Z", "2027-03-28T01:30:00Z");
  }

  @Test
  void anHourThatComesTwiceIsFrozenBothTimes() {
    // Berlin, 2026-10-25: 02:30 is at 00:30 and at 01:30 UTC.
    weekly(DayOfWeek.SATURDAY, "22:00", "02:30", "Europe/Berlin")
        .isOnAt("2026-10-25T00:29:59Z", "2026-10-25T00:45:00Z", "2026-10-25T01:29:59Z")
        .isOffAt("2026-10-25T01:30:00Z");
    weekly(DayOfWeek.SUNDAY, "02:30", "04:00", "Europe/Berlin")
        .isOffAt("2026-10-25T00:29:59Z")
        .isOnAt("2026-10-25T00:30:00Z", "2026-10-25T01:10:00Z", "2026-10-25T02:59:59Z")
        .isOffAt("2026-10-25T03:00:00Z");
    // Sydney, 2027-04-04: 02:15 is at 15:15 and 16:15 UTC of the day before.
    weekly(DayOfWeek.SUNDAY, "00:00", "02:15", "Australia/Sydney")
        .isOffAt("2027-04-03T12:59:59Z")
        .isOnAt("2027-04-03T13:00:00Z", "2027-04-03T16:14:59Z")
        .isOffAt("2027-04-03T16:15:00Z");
  }

  @Test
  void itIsTheSameWhereTheClockMovesByHalfAnHourOrAtMidnight() {
    // Lord Howe, 2026-10-04: 02:00 is 02:30, at 15:30 UTC of the day before.
    weekly(DayOfWeek.SUNDAY, "02:10", "02:45", "Australia/Lord_Howe")
        .isOffAt("2026-10-03T15:29:59Z")
        .isOnAt("2026-10-03T15:30:00Z", "2026-10-03T15:44:59Z")
        .isOffAt("2026-10-03T15:45:00Z");
    // Beirut, 2027-03-28: 00:00 is 01:00, at 22:00 UTC of the day before.
    weekly(DayOfWeek.SUNDAY, "00:00", "06:00", "Asia/Beirut")
        .isOffAt("2027-03-27T21:59:59Z")
        .isOnAt("2027-03-27T22:00:00Z", "2027-03-28T02:59:59Z")
        .isOffAt("2027-03-28T03:00:00Z");
    // Havana, 2026-11-01: 00:30 is at 04:30 and at 05:30 UTC.
    weekly(DayOfWeek.SATURDAY, "18:00", "00:30", "America/Havana")
        .isOnAt("2026-11-01T04:29:59Z", "2026-11-01T04:45:00Z", "2026-11-01T05:29:59Z")
        .isOffAt("2026-11-01T05:30:00Z");
  }

  @Test
  void oneThatNamesNoPlaceIsEverywhereAndAnAccountMeansTheClustersInIt() {
    Freeze.When once = new Freeze.Once(Instant.EPOCH, Instant.MAX);
    assertThat(of(once, List.of(), List.of()).covers(Target.none())).isTrue();
    assertThat(of(once, List.of("prod"), List.of()).covers(PROD)).isTrue();
    assertThat(of(once, List.of(), List.of("production")).covers(PROD)).isTrue();
    assertThat(of(once, List.of("prod-b"), List.of("staging")).covers(PROD)).isFalse();
  }
}
