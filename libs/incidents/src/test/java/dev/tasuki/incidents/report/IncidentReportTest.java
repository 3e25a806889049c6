package dev.tasuki.incidents.report;

import static dev.tasuki.incidents.model.SimulatedNight.TOKYO;
import static dev.tasuki.incidents.model.SimulatedNight.minute;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.SimulatedNight;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IncidentReportTest {
  private static IncidentText text(SimulatedNight night, Locale language) {
    return ReportText.of(IncidentReport.of(night.view()), language, TOKYO);
  }

  private static List<String> lines(IncidentText text, String heading) {
    return text.sections().stream()
        .filter(it -> it.heading().equals(heading))
        .findFirst()
        .orElseThrow()
        .lines();
  }

  @Test
  void allTenFieldsAreThereAlsoWhereNothingIsKnown() {
    IncidentText text = text(new SimulatedNight(), Locale.JAPANESE);
    assertThat(text.sections())
        .extracting(IncidentText.Section::heading)
        .containsSequence(
            "1. 発生日時",
            "2. 検知日時",
            "3. 原因",
            "4. 影響範囲",
            "5. 対応経緯",
            "6. 所要時間",
            "7. 復旧内容",
            "8. 再発防止策",
            "9. 証跡",
            "10. 外部・社内への報告履歴");
    assertThat(lines(text, "3. 原因")).containsExactly("未記入");
    assertThat(lines(text, "1. 発生日時")).containsExactly("記録なし");
    assertThat(lines(text, "作成者")).containsExactly("記録なし");
    assertThat(lines(text, "署名者")).singleElement().asString().contains("ドラフト");
  }

  @Test
  void itTellsWhoDecidedWhatWasChangedAndWhatIsLeft() {
    IncidentText text = text(SimulatedNight.whole(), Locale.ENGLISH);
    assertThat(lines(text, "Appendix: about this report"))
        .contains("Commander: ben, from 2026-11-22 02:17 JST to 2026-11-22 02:31 JST");
    assertThat(lines(text, "Who decided what"))
        .hasSize(5)
        .anyMatch(line -> line.contains("aiko approved"));
    assertThat(lines(text, "What is left to do"))
        .containsExactly(
            "Action item 1: Load test before releases (@shop, due on 2026-11-29, ticket OPS-7, open)");
    assertThat(lines(text, "7. Recovery"))
        .containsExactly("Done: rolls checkout back to revision 41 (approved by aiko)");
    assertThat(lines(text, "6. Time taken"))
        .containsExactly(
            "Occurrence to detection: 10 min",
            "Page to first acknowledgement: 7 min",
            "Detection to containment: 15 min",
            "Detection to mitigation: 30 min",
            "Detection to resolution: 1 h 1 min");
    assertThat(lines(text, "Evidence")).hasSize(2);
    assertThat(lines(text, "10. External and internal reports").getFirst())
        .contains("card brands", "waived by aiko", "no card data left");
    assertThat(lines(text, "10. External and internal reports").getLast())
        .isEqualTo("Status updates: 1, the first at 11-22 02:24");
    assertThat(lines(text, "Runs").getFirst())
        .startsWith("\"Roll a release back\" on prod-a · done: It is over.");
  }

  @Test
  void anApproverIsNamedOnceOnlyIfAllChangesHaveTheSame() {
    String done = "Done: rolls checkout back to revision 41";
    SimulatedNight night = new SimulatedNight();
    night.runs.add(
        SimulatedNight.run("a:prod-a:1", "execute", "done", 6, UndoState.NONE, "approve", "aiko"));
    night.runs.add(
        SimulatedNight.run("a:prod-a:2", "execute", "done", 7, UndoState.NONE, "approve", "aiko"));
    assertThat(lines(text(night, Locale.ENGLISH), "7. Recovery"))
        .containsExactly(done, done, "All approved by aiko");

    night.runs.add(
        SimulatedNight.run("a:prod-a:3", "execute", "done", 8, UndoState.NONE, "approve", "ben"));
    assertThat(lines(text(night, Locale.ENGLISH), "7. Recovery"))
        .containsExactly(
            done + " (approved by aiko)",
            done + " (approved by aiko)",
            done + " (approved by ben)");
  }

  @Test
  void aRunThatChangedSomethingIsNotCalledRefusedInTheTimeline() {
    SimulatedNight night = new SimulatedNight();
    night.runs.add(
        SimulatedNight.run(
            "a:prod-a:1", "execute", "refused", 6, UndoState.NONE, "approve", "ben"));
    assertThat(lines(text(night, Locale.ENGLISH), "5. Timeline of the response"))
        .anyMatch(line -> line.endsWith("on prod-a: ended without success"));
  }

  @Test
  void theFirstPageIsOneTableThatNamesAuthorAndSignerAndNoRunId() {
    SimulatedNight night = SimulatedNight.whole().at(601, Kind.FIELD, "ben", "cause", "");
    night.fields.put("scope", "a | b <br>");
    night.signature =
        Optional.of(
            new IncidentView.Signature(
                "aiko", minute(700), night.view().revision(), "sha256:1", 1));

    String first = text(night, Locale.ENGLISH).markdown().split("\n## ", -1)[0];

    assertThat(first.lines().filter(line -> line.startsWith("| **"))).hasSize(13);
    assertThat(first)
        .contains(
            "| **Author** | ben |",
            "| **Signed by** | aiko, 2026-11-22 13:50 JST",
            "a \\| b \\<br><br>Service")
        .doesNotContain(SimulatedNight.RUN, "sha256", "(#");
  }

  @Test
  void theTimelineIsShortInOneLanguageAndKeepsBeginningAndEnd() {
    SimulatedNight night = SimulatedNight.whole();
    IntStream.range(0, 50).forEach(i -> night.at(601 + i, Kind.OUTSIDE_NEWS, "ben", "", "Sorry"));

    assertThat(lines(text(night, Locale.JAPANESE), "5. 対応経緯"))
        .hasSize(12)
        .startsWith("11-22 02:00 障害が発生", "11-22 02:10 障害を検知", "11-22 02:10 SEV2 として起票")
        .contains("11-22 02:22 重大度を SEV1 に変更", "11-22 03:11 復旧を確認")
        .noneMatch(line -> line.contains("every payment fails") || line.contains("Sorry"));
  }

  @Test
  void aLongCauseIsCutOnTheFirstPageAndWholeInTheAppendix() {
    SimulatedNight night = new SimulatedNight();
    night.fields.put("cause", "x".repeat(1_000) + " the end");
    IncidentText text = text(night, Locale.ENGLISH);

    assertThat(lines(text, "3. Cause"))
        .singleElement()
        .asString()
        .endsWith("(in full in the appendix)");
    assertThat(lines(text, "Cause and scope in detail"))
        .singleElement()
        .asString()
        .endsWith("the end");
  }

  @Test
  void timesThatNobodyRecordedAreNotTakenFromTheResolution() {
    SimulatedNight night = new SimulatedNight().at(15, Kind.PHASE, "ben", "resolved", "");

    assertThat(lines(text(night, Locale.ENGLISH), "6. Time taken"))
        .contains(
            "Detection to containment: not recorded",
            "Detection to mitigation: not recorded",
            "Detection to resolution: 15 min");
  }

  @Test
  void aSignedReportStaysAsItWas() {
    SimulatedNight night = SimulatedNight.whole();
    night.signature =
        Optional.of(
            new IncidentView.Signature(
                "aiko", minute(700), night.view().revision(), "sha256:1", 1));
    IncidentReport signed = IncidentReport.of(night.view());
    night.at(700, Kind.SIGNED, "aiko", "18", "").at(900, Kind.TODO_DONE, "ben", "1", "");
    IncidentView.Prevention actionItem = night.prevention.removeFirst();
    night.prevention.add(
        new IncidentView.Prevention(
            1,
            actionItem.what(),
            actionItem.owner(),
            actionItem.due(),
            actionItem.ticket(),
            actionItem.added(),
            Optional.of(new IncidentView.Said("ben", minute(900), ""))));
    assertThat(IncidentReport.of(night.view())).isEqualTo(signed);
    assertThat(Json.read(Json.write(signed), IncidentReport.class)).isEqualTo(signed);
  }

  @Test
  void aTimeInTheMessageOfARunbookIsInTheZoneOfTheReport() {
    SimulatedNight night = new SimulatedNight();
    ObjectNode run =
        Json.mapper()
            .valueToTree(
                SimulatedNight.run(
                    "node-replace:prod-a:bbbbbbbbbb",
                    "execute",
                    "done",
                    6,
                    UndoState.NONE,
                    "approve",
                    "aiko"));
    Text result = Text.of("now.ended", "done", Text.literal("NotReady since 2026-11-21T17:05:00Z"));
    run.put("now", result.english()).putPOJO("nowText", result);
    night.runs.add(Json.read(Json.write(run), IncidentRun.class));
    assertThat(lines(text(night, Locale.ENGLISH), "Runs"))
        .singleElement()
        .asString()
        .contains("NotReady since 2026-11-22 02:05:00 JST");
  }

  @Test
  void aRelapseCountsAnewAndASkippedPhaseHasNoTime() {
    SimulatedNight night =
        new SimulatedNight()
            .at(10, Kind.PHASE, "ben", "monitoring", "")
            .at(20, Kind.PHASE, "ben", "mitigating", "")
            .at(50, Kind.PHASE, "ben", "resolved", "");
    ResponseTimes times = ResponseTimes.of(night.view());
    assertThat(times.contain()).contains(Duration.ofMinutes(20));
    assertThat(times.mitigate()).isEmpty();
    assertThat(times.resolve()).contains(Duration.ofMinutes(50));
    assertThat(times.detect()).isEmpty();
  }

  @Test
  void whereAPersonOpenedItAHandOverIsNoAnswerAndAnAnswerCountsFromItsCall() {
    SimulatedNight night =
        new SimulatedNight()
            .at(0, Kind.COMMAND_TAKEN, "ben", "", "")
            .at(20, Kind.ACKNOWLEDGED, "ben", "", "")
            .at(240, Kind.COMMAND_TAKEN, "aiko", "ben", "");
    night.openedBy = "ben";
    assertThat(ResponseTimes.of(night.view()).answer()).isEmpty();
    night.at(250, Kind.CALLED, "aiko", "chie", "").at(253, Kind.ACKNOWLEDGED, "chie", "", "");
    assertThat(ResponseTimes.of(night.view()).answer()).contains(Duration.ofMinutes(3));
  }

  @Test
  void figuresLeaveOutDrillsAndOtherPeriods() {
    SimulatedNight failed =
        new SimulatedNight()
            .at(1, Kind.ACKNOWLEDGED, "ben", "", "")
            .at(1, Kind.COMMAND_TAKEN, "ben", "", "")
            .at(11, Kind.PHASE, "ben", "resolved", "");
    failed.runs.add(
        SimulatedNight.run(
            "release-rollback:prod-a:bbbbbbbbbb",
            "execute",
            "failed",
            6,
            UndoState.UNDONE,
            "approve",
            "aiko"));
    failed.runs.add(
        SimulatedNight.run(
            "release-rollback:prod-a:cccccccccc",
            "diagnose",
            "done",
            6,
            UndoState.NONE,
            "approve",
            "aiko"));
    SimulatedNight drill = SimulatedNight.whole();
    drill.drill = true;
    List<IncidentView> all = List.of(SimulatedNight.whole().view(), failed.view(), drill.view());

    IncidentMetrics figures = IncidentMetrics.of(all, minute(0), minute(1), minute(20_000), TOKYO);

    assertThat(List.of(figures.incidents(), figures.drills(), figures.todosOverdue()))
        .containsExactly(2, 1, 1);
    assertThat(figures.times())
        .contains(
            new IncidentMetrics.Spread("answer", 2, Duration.ofMinutes(1), Duration.ofMinutes(7)));
    assertThat(figures.severities())
        .extracting(IncidentMetrics.OfSeverity::severity)
        .containsExactly(IncidentSeverity.SEV1, IncidentSeverity.SEV2);
    assertThat(figures.runbooks())
        .containsExactly(new IncidentMetrics.OfRunbook("release-rollback", 3, 2, 1, 1));
    assertThat(figures.people())
        .containsExactly(
            new IncidentMetrics.OfPerson("aiko", 1, Duration.ofMinutes(40), 0, 0, 1),
            new IncidentMetrics.OfPerson("ben", 2, Duration.ofMinutes(24), 2, 2, 0));
    assertThat(MetricsText.of(figures, Locale.JAPANESE, TOKYO).plain())
        .contains("ben: インシデント 2 件、指揮 24 分");
    assertThat(IncidentMetrics.of(all, minute(-9), minute(0), minute(0), TOKYO).incidents())
        .isZero();
  }

  @Test
  void aChangeThatIsNotVerifiedDoesNotCountAsASuccess() {
    SimulatedNight night = SimulatedNight.whole();
    night.runs.replaceAll(run -> {
      SortedMap<String, Object> json = Json.tree(run);
      json.put("verified", false);
      return Json.convert(json, IncidentRun.class).brief();
    });

    assertThat(
            IncidentMetrics.of(List.of(night.view()), minute(0), minute(1), minute(20_000), TOKYO)
                .runbooks())
        .containsExactly(new IncidentMetrics.OfRunbook("release-rollback", 1, 1, 0, 0));
  }
}
