package dev.tasuki.configuration.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.incidents.rule.SeverityRule;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentSettingsTest {
  private static final String PEOPLE =
      """
      zone: Asia/Tokyo
      people:
        members: { aiko: , ben: , chie: , dai: , emi: }
        groups: { "@csirt": [emi] }
      """;
  private static final String ROTA =
      PEOPLE
          + """
            on-call:
              incident:
                leader: aiko
                terms:
                  - { who: ben, days: [mon, tue, wed], from: 2026-10-01 }
                  - { who: chie, days: [thu, fri], from: 2026-07-01 }
                  - { who: dai, days: [thu, fri], from: 2026-12-15 }
                  - { who: emi, days: [mon], from: 2026-10-01, until: 2027-06-01, second: true }
                swaps:
                  - { day: 2026-11-06, who: emi }
                  - { day: 2026-11-15, who: dai }
          """;

  @TempDir Path folder;

  private Loaded read(String text) throws IOException {
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
  }

  private TasukiConfiguration good(String text) throws IOException {
    Loaded loaded = read(text);
    assertThat(loaded.problems()).isEmpty();
    return loaded.configuration().orElseThrow();
  }

  private List<String> told(String text) throws IOException {
    List<Problem> problems = read(text).problems();
    assertThat(problems)
        .allSatisfy(one -> assertThat(one.text().in(Locale.JAPANESE)).isNotEqualTo(one.message()));
    return problems.stream().map(Problem::message).toList();
  }

  private static Instant tokyo(String time) {
    return LocalDateTime.parse(time).atZone(ZoneId.of("Asia/Tokyo")).toInstant();
  }

  private static List<String> onCall(People people, String time) {
    return people.membersOf("@duty:incident", tokyo(time));
  }

  @Test
  void aShiftLastsUntilTheNextOneBeginsInTheZoneOfTheSchedule() throws IOException {
    People people = good(ROTA).people();
    assertThat(onCall(people, "2026-10-22T08:59")).containsExactly("ben");
    assertThat(onCall(people, "2026-10-22T09:00")).containsExactly("chie");
    assertThat(onCall(people, "2026-10-26T08:59")).containsExactly("chie");
    assertThat(people.groupsOf("ben", tokyo("2026-10-26T09:00"))).containsExactly("@duty:incident");
    assertThat(people.groupsOf("chie", tokyo("2026-10-26T09:00"))).isEmpty();
    assertThat(people.membersOf("@duty:incident:backup", tokyo("2026-10-26T09:00")))
        .containsExactly("aiko", "emi");
  }

  @Test
  void swapsComeFirstAndBothServeWhereTermsOverlap() throws IOException {
    People people = good(ROTA).people();
    assertThat(onCall(people, "2026-11-08T12:00")).containsExactly("emi");
    assertThat(onCall(people, "2026-11-14T12:00")).containsExactly("chie");
    assertThat(onCall(people, "2026-11-15T12:00")).containsExactly("dai");
    assertThat(onCall(people, "2026-12-17T12:00")).containsExactly("chie", "dai");
  }

  @Test
  void inAGapTheSecondIsOnDutyAndThenTheLeader() throws IOException {
    People people = good(ROTA).people();
    assertThat(onCall(people, "2027-04-05T12:00")).containsExactly("emi");
    assertThat(onCall(people, "2027-04-06T12:00")).containsExactly("aiko");
  }

  @Test
  void dutyIsAGroupForOwnersPolicyAndTheShippedSeverities() throws IOException {
    TasukiConfiguration read =
        good(
            ROTA
                + """
                clusters: { a: { owner: "@duty:incident" } }
                policy:
                  gates: [{ approvers: ["@duty:incident:backup"] }]
                  may: [{ verbs: [execute], who: ["@duty:incident"] }]
                """);
    SeverityRule worst = read.incidents().rules().of(IncidentSeverity.SEV1);
    assertThat(worst.call()).containsExactly("@duty:incident", "@owner");
    assertThat(worst.then()).containsExactly("@duty:incident:backup");
    assertThat(read.incidents().rules().csirt()).contains("@csirt");
  }

  @Test
  void gapsAndTwoTermsInARowAreNamed() throws IOException {
    assertThat(
            told(
                PEOPLE
                    + """
                      on-call:
                        incident:
                          leader: aiko
                          days: [mon, tue]
                          terms:
                            - { who: ben, days: [mon], from: 2026-04-01 }
                            - { who: ben, days: [mon], from: 2026-10-20 }
                    """))
        .containsExactlyInAnyOrder(
            "nobody is ever primary on call on \"tue\"",
            "nobody is primary on call on \"mon\" from 2026-10-05 to 2026-10-19",
            "ben has two terms in a row: from 2026-04-01 and from 2026-10-20");
  }

  @Test
  void aScheduleThatCannotBeMeantIsRefused() throws IOException {
    assertThat(
            told(
                PEOPLE
                    + """
                      on-call:
                        incident:
                          leader: aiko
                          terms:
                            - { who: aiko, days: [sun], from: 2026-04-01, until: 2026-04-01 }
                            - { who: ben, days: [mon], from: +999999999-12-31 }
                          swaps: [{ day: 2026-05-01, who: ben }, { day: 2026-05-01, who: chie }]
                    """))
        .containsExactlyInAnyOrder(
            "aiko leads the on-call schedule, and also has a term in it",
            "no shift of the on-call schedule begins on \"sun\"",
            "the term begins on 2026-04-01 and ends on 2026-04-01",
            "the term begins in the year 999999999",
            "2026-05-01 is swapped twice");
  }

  @Test
  void theExamplesOfTheManualAreRight() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/configuration.md"));
    // Those that define members are alternatives.
    Map<Boolean, List<String>> examples =
        Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL)
            .matcher(
                page.substring(
                    page.indexOf("## On-call schedules"), page.indexOf("## Other systems")))
            .results()
            .map(found -> found.group(1))
            .collect(Collectors.partitioningBy(example -> example.contains("people:")));
    List<String> schedules = examples.getOrDefault(true, List.of());
    assertThat(schedules).allSatisfy(schedule -> good(schedule));
    String all = schedules.getFirst() + String.join("", examples.getOrDefault(false, List.of()));
    assertThat(good(all).incidents().rules().triggers()).contains("essential-service");
  }

  @Test
  void aRowChangesOnlyWhatItSays() throws IOException {
    IncidentRules rules =
        good(PEOPLE
                + "severities: { sev2: { by: [phone], status-update-every: 10m, raise-after: never } }")
            .incidents()
            .rules();
    SeverityRule row = rules.of(IncidentSeverity.SEV2);
    assertThat(row.by()).containsExactly(PagingMethod.PHONE);
    assertThat(row.newsEvery()).contains(Duration.ofMinutes(10));
    assertThat(row.raiseAfter()).isEmpty();
    assertThat(row.answerWithin()).contains(Duration.ofMinutes(5));
    assertThat(Json.read(Json.write(rules), IncidentRules.class)).isEqualTo(rules);
  }

  @Test
  void dutiesToReportAreChangedAddedAndTakenAway() throws IOException {
    IncidentRules rules =
        good(PEOPLE
                + """
                incidents:
                  reporting:
                    pci-dss: never
                    appi-final: { within: 60d, owner: "@csirt" }
                    nis2: { trigger: essential-service, recipient: BSI, within: 24h }
                """)
            .incidents()
            .rules();
    assertThat(rules.triggers())
        .containsExactly("essential-service", "eu-personal-data", "personal-data");
    assertThat(rules.notificationsOf("personal-data"))
        .extracting(
            notification -> notification.recipient(Locale.JAPANESE),
            notification -> notification.within().toDays())
        .contains(tuple("個人情報保護委員会（確報）", 60L), tuple("個人情報保護委員会（速報）", 3L));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "appi-final | { owner: \"@csirt\" } | 2027-01-20T23:59:59+09:00",
        "appi-final | { within: 60d } | 2027-02-19T23:59:59+09:00",
        "appi-prompt | { within: 36h } | 2026-12-24T03:00:00+09:00",
        "gdpr | { owner: \"@csirt\" } | 2026-12-25T15:00:00+09:00",
        "own | { trigger: x, recipient: y, within: 2d } | 2026-12-24T15:00:00+09:00",
        "own | { trigger: x, recipient: y, within: 2d, zone: America/Los_Angeles } | 2026-12-22T23:59:59-08:00",
        "own | { trigger: x, recipient: y, within: 100d, zone: Europe/Berlin, day-one: next } | 2027-04-01T23:59:59+02:00"
      })
  void aPeriodIsCalendarDaysInAZoneOrElapsedTime(String name, String keys, OffsetDateTime due)
      throws IOException {
    assertThat(
            good(PEOPLE + "incidents: { reporting: { %s: %s } }".formatted(name, keys))
                .incidents()
                .rules()
                .reporting())
        .filteredOn(notification -> notification.name().equals(name))
        .extracting(
            notification -> notification.deadline(Instant.parse("2026-12-22T15:00:00+09:00")))
        .containsExactly(due.toInstant());
  }

  @Test
  void calendarDaysNeedDaysAndAZone() throws IOException {
    assertThat(
            told(
                """
                incidents:
                  reporting:
                    gdpr: { zone: Europe/Berlin }
                    own: { trigger: x, recipient: y, within: 3d, day-one: next }
                """))
        .containsExactlyInAnyOrder(
            "calendar days need a period in days",
            "the regulatory notification own has no \"zone\"");
  }

  @Test
  void aSeveritySaysWhoIsPagedAndHowOftenUpdatesAreDue() throws IOException {
    SeverityRule row =
        good("""
        people: { members: { aiko: , ben: } }
        severities: { sev3: { page: [ben], status-update-every: 7m, customer-update-every: 9m } }
        """)
            .incidents()
            .rules()
            .of(IncidentSeverity.SEV3);
    assertThat(row.call()).containsExactly("ben");
    assertThat(row.newsEvery()).contains(Duration.ofMinutes(7));
    assertThat(row.outsideNewsEvery()).contains(Duration.ofMinutes(9));
  }

  @Test
  void aKeyThatWasRemovedIsAnErrorLikeAnyUnknownOne() throws IOException {
    assertThat(
            told(
                """
                people: { duty: {} }
                severities: { sev2: { call: [], news-every: 5m, outside-news-every: 5m } }
                """))
        .hasSize(4)
        .allMatch(problem -> problem.contains("has no key"));
  }

  @Test
  void mistakesInTheRulesAreTold() throws IOException {
    assertThat(
            told(
                """
                severities:
                  sev1: { page: [], by: [fax], raise-after: 1h, status-update-every: 1s }
                incidents: { reporting: { own: { trigger: x, within: 1d } } }
                """))
        .containsExactlyInAnyOrder(
            "nobody is paged",
            "\"fax\" is no paging method",
            "no severity is above sev1",
            "status-update-every is out of bounds",
            "the regulatory notification own has no \"recipient\"");
  }

  @Test
  void onlyWhatIsNotInProductionIsMarkedForDrills() throws IOException {
    assertThat(
            good("clusters: { a: { environment: test, drills: true }, b: { environment: test } }")
                .incidents()
                .drillTargets())
        .containsExactly("a");
    assertThat(told("clusters: { a: { drills: true } }"))
        .containsExactly("a is in production, and is marked for drills");
    assertThat(
            told(
                """
                accounts: { a: { id: "111111111111", regions: [eu-west-1], environment: test, drills: true } }
                clusters: { b: { account: a } }
                """))
        .containsExactly("a is marked for drills, and its cluster b is not");
  }
}
