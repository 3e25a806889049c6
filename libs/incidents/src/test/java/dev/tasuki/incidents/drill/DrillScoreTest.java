package dev.tasuki.incidents.drill;

import static dev.tasuki.incidents.model.SimulatedNight.minute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.SimulatedNight;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DrillScoreTest {
  private static final DrillScenario.Expected EXPECTED =
      new DrillScenario.Expected(
          Optional.of(IncidentSeverity.SEV1),
          List.of("release-rollback"),
          Duration.ofMinutes(30),
          true);
  private static final Inject ALERT =
      new Inject.Alert(Duration.ofMinutes(2), "down", IncidentSeverity.SEV2, "", false);

  private static DrillScore score(SimulatedNight night, Inject... more) {
    return DrillScore.of(
        EXPECTED, Stream.concat(Stream.of(ALERT), Stream.of(more)).toList(), night.view());
  }

  private static List<String> lost(DrillScore score) {
    return score.items().stream()
        .filter(it -> it.points() < it.possible())
        .map(it -> it.name() + " " + it.points())
        .toList();
  }

  private static DrillProgress drill(String scenario, DrillProgress.Why why, DrillScore score) {
    return new DrillProgress(
        "d",
        scenario,
        "",
        "training",
        "chie",
        minute(0),
        minute(60),
        1,
        1,
        "INC-2026-0142",
        List.of(),
        Optional.of(new DrillProgress.Ending(why, Text.EMPTY)),
        Optional.of(score),
        List.of(),
        true);
  }

  @Test
  void aGoodNightLosesOnlyItsLateAnswer() {
    DrillScore score =
        score(
            SimulatedNight.whole(),
            new Inject.Press(Duration.ofMinutes(20), "?"),
            new Inject.Absence(Duration.ofMinutes(25), "aiko"));
    assertThat(lost(score)).containsExactly("answer 7");
    assertThat(score.total()).isEqualTo(92);
  }

  @Test
  void anAbsentApproverAndAnUnansweredReporterCostPoints() {
    DrillScore score =
        score(
            SimulatedNight.whole().at(40, Kind.NEWS_OVERDUE, "", "", ""),
            new Inject.Absence(Duration.ofMinutes(10), "aiko"),
            new Inject.Press(Duration.ofMinutes(40), "?"));
    assertThat(lost(score)).containsExactly("answer 7", "approvals 0", "news 5");
    assertThat(score.toTrain()).containsExactly("approvals", "news", "answer");
  }

  @Test
  void whatDidNotAriseEarnsNothing() {
    DrillScore score = score(new SimulatedNight());
    assertThat(score.total()).isZero();
    assertThat(score.items())
        .extracting(DrillScore.Item::name)
        .doesNotContain("evidence", "approvals");
  }

  @Test
  void theScoreStandsBesideTheLastOfItsScenarioThatWasPlayedOut() {
    DrillScore good = score(SimulatedNight.whole());
    List<DrillProgress> drills =
        List.of(
            drill("a", DrillProgress.Why.RESOLVED, good),
            drill("a", DrillProgress.Why.ABORTED, good),
            drill("b", DrillProgress.Why.RESOLVED, good),
            drill("a", DrillProgress.Why.TIME_UP, score(new SimulatedNight())));
    assertThat(DrillText.of(drills, Locale.ENGLISH, ZoneOffset.UTC).plain())
        .contains(
            "Score: 92 of 100",
            "Last time: 0 (a, ",
            "Acknowledging the page: 7 of 15 (last time 0)",
            "What to practice next");
    assertThat(DrillText.of(drills.subList(3, 4), Locale.JAPANESE, ZoneOffset.UTC).plain())
        .contains("次に訓練すること")
        .doesNotContain("前回");
  }
}
