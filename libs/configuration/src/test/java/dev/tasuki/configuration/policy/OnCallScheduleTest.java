package dev.tasuki.configuration.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.runs.oncall.PagerShifts;
import dev.tasuki.runs.oncall.ShiftRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OnCallScheduleTest {
  private static final String GROUP = "@duty:sre";
  private static final String WEEKLY = "rotation: { members: [ben, chie], from: 2027-01-04 }";
  private static final String PAGERDUTY = "pagerduty: { schedule: PI7DH85 }";
  private static final Instant TUESDAY = Instant.parse("2027-01-05T12:00:00Z");

  @TempDir Path folder;

  private Loaded load(String schedule) throws IOException {
    String text =
        """
        systems: { pager: { kind: pagerduty, api-key: "env:KEY" } }
        people:
          members: { aiko: , ben: { mail: Ben@example.com }, chie: , dai: }
          on-call:
            sre: { leader: aiko, %s }
        """
            .formatted(schedule);
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
  }

  private People people(String schedule, OnCallBoard board) throws IOException {
    Loaded loaded = load(schedule);
    assertThat(loaded.text()).isEmpty();
    return BoardShifts.apply(
        loaded.configuration().orElseThrow().people(), board, Optional.empty());
  }

  private static OnCallSchedule schedule(People people) {
    return people.duty().firstEntry().getValue();
  }

  private static Instant hour(int hours) {
    return TUESDAY.plus(Duration.ofHours(hours));
  }

  private static Signed<ShiftRecord> order(boolean taken, String who, int from, int until) {
    return Signed.unsigned(
        new ShiftRecord(
            "sre",
            taken,
            List.of(who),
            hour(from),
            hour(until),
            new Person(who, List.of()),
            "",
            who + from,
            hour(from)));
  }

  private static OnCallBoard pagerDuty(String mail, Optional<String> failure) {
    var entry = new PagerShifts.Entry("Ben Ito", PagerShifts.digestOf(mail), hour(0), hour(8));
    return new OnCallBoard(
        List.of(), List.of(new PagerShifts("PI7DH85", List.of(entry), failure.map(Text::literal))));
  }

  /**
   * In 2027 New York skips 02:00 to 03:00 on 14 March, and has 01:00 to 02:00 twice on 7 November.
   */
  @ParameterizedTest
  @CsvSource({
    "09:00, 2027-03-07T14:00:00Z, 2027-03-14T13:00:00Z",
    "09:00, 2027-10-31T13:00:00Z, 2027-11-07T14:00:00Z",
    "02:30, 2027-03-07T07:30:00Z, 2027-03-14T07:30:00Z",
    "01:30, 2027-11-07T05:30:00Z, 2027-11-14T06:30:00Z"
  })
  void aRotationHandsOverOnceAWeekAtItsLocalTime(String time, Instant begin, Instant end)
      throws IOException {
    String rotation =
        "rotation: { members: [ben, chie, dai], from: 2027-01-01, hands-over-on: sun }";
    OnCallSchedule schedule =
        schedule(
            people(
                "zone: America/New_York, changes-at: '%s', %s".formatted(time, rotation),
                OnCallBoard.EMPTY));

    assertThat(schedule.nextHandOver(begin.minusSeconds(1))).contains(begin);
    assertThat(schedule.nextHandOver(begin)).contains(end);
    assertThat(schedule.onCall(begin.plus(Duration.ofMinutes(45))))
        .isEqualTo(schedule.onCall(begin));
  }

  @ParameterizedTest
  @CsvSource({
    "2027-01-04T08:59:59Z, aiko",
    "2027-01-04T09:00:00Z, ben",
    "2027-01-17T23:00:00Z, ben",
    "2027-01-18T09:00:00Z, chie",
    "2027-02-01T09:00:00Z, ben"
  })
  void turnsOfTwoWeeksBeginWithTheFirstMemberAndRepeat(Instant at, String who) throws IOException {
    People people = people(WEEKLY.replace(" }", ", weeks: 2 }"), OnCallBoard.EMPTY);

    assertThat(people.membersOf(GROUP, at)).containsExactly(who);
  }

  @Test
  void weeklyTermsAreInARowOnlyWithoutAWeekBetween() throws IOException {
    String terms =
        "days: [mon], terms: [{ who: ben, days: [mon], from: 2027-01-04, until: 2027-01-11 },"
            + " { who: %s, days: [mon], from: 2027-01-11, until: 2027-01-18 },"
            + " { who: ben, days: [mon], from: 2027-01-18, until: 2027-01-25 }]";

    assertThat(load(terms.formatted("chie")).text()).isEmpty();
    assertThat(load(terms.formatted("ben")).text()).contains("ben has two terms in a row");
  }

  @Test
  void theLatestTakeoverCountsUntilItIsGivenBackAndThePastStaysAsItWas() throws IOException {
    OnCallBoard board =
        new OnCallBoard(
            List.of(
                order(true, "chie", 0, 10), order(false, "dai", 4, 20), order(true, "dai", 2, 20)),
            List.of());
    People people = people(WEEKLY + ", may-take: [dai]", board);

    assertThat(List.of(-1, 1, 3, 4, 10))
        .flatMap(hours -> people.membersOf(GROUP, hour(hours)))
        .containsExactly("ben", "chie", "dai", "chie", "ben");
    assertThat(schedule(people).endOfShift(hour(1))).isEqualTo("2027-01-11T09:00:00Z");
  }

  @Test
  void aTakeoverEndsWithTheRightToIt() throws IOException {
    OnCallBoard board =
        new OnCallBoard(List.of(order(true, "dai", 0, 9), order(true, "gone", 0, 9)), List.of());

    assertThat(people(WEEKLY, board).membersOf(GROUP, TUESDAY)).containsExactly("ben");
  }

  @Test
  void theLastKnownShiftsCountWhilePagerDutyIsAwayAndThenTheLeaderIsOnCall() throws IOException {
    OnCallSchedule schedule =
        schedule(people(PAGERDUTY, pagerDuty("ben@EXAMPLE.com", Optional.of("no answer"))));

    assertThat(schedule.onCall(TUESDAY)).containsExactly("ben");
    assertThat(Text.inEnglish(schedule.problems(TUESDAY)))
        .singleElement()
        .asString()
        .endsWith("no answer");
    assertThat(schedule.problems(hour(8)).getLast().english()).endsWith("aiko is on call instead");
  }

  @Test
  void aUserOfPagerDutyWhoIsNoMemberIsNamedAndReplaced() throws IOException {
    OnCallSchedule schedule =
        schedule(people(PAGERDUTY, pagerDuty("other@example.com", Optional.empty())));

    assertThat(schedule.onCall(TUESDAY)).containsExactly("aiko");
    assertThat(schedule.problems(TUESDAY).getFirst().english())
        .startsWith("PagerDuty has Ben Ito on call");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rotation: { members: [], from: 2027-01-04 }     | ローテーションにメンバーがいません",
        "rotation: { members: [aiko], from: 2027-01-04 } | aiko は当番表のリーダーです",
        "pagerduty: { schedule: primary }                | PagerDuty のスケジュール ID",
        "pagerduty: { schedule: PI7DH85, system: other } | システムを特定できません"
      })
  void aWrongScheduleIsRefused(String schedule, String said) throws IOException {
    Loaded loaded = load(schedule);

    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.text(Locale.JAPANESE)).contains(said);
  }
}
