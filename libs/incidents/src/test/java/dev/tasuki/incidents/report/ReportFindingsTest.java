package dev.tasuki.incidents.report;

import static dev.tasuki.incidents.model.SimulatedNight.minute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentFinding;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.SimulatedNight;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.finding.SeriesChart;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a report shows of findings and notes, and what an earlier signature keeps out of it. */
final class ReportFindingsTest {
  private SimulatedNight night = SimulatedNight.whole();

  private static IncidentFinding measured(Optional<Text> recovery, double... values) {
    List<RunFinding.Sample> points =
        IntStream.range(0, values.length)
            .mapToObj(i -> new RunFinding.Sample(minute(3 + 10 * i), values[i]))
            .toList();
    return new IncidentFinding(
        "",
        Optional.empty(),
        Optional.of(
            new RunFinding.Measured(
                "errors",
                "share",
                "Service/web",
                Text.translated("failing requests", "失敗率"),
                minute(10),
                0,
                points)),
        recovery);
  }

  private void add(String mode, String state, IncidentFinding finding) {
    SortedMap<String, Object> json =
        Json.tree(
            SimulatedNight.run(
                "r:prod-a:" + night.runs.size(),
                mode,
                state,
                23,
                UndoState.NONE,
                "approve",
                "aiko"));
    json.put("finding", finding);
    json.put("changes", List.of());
    IncidentRun run = Json.convert(json, IncidentRun.class);
    night.runs.add(run);
    night.at(700, Kind.RUN_ENDED, "", run.id(), run.nowText().english());
  }

  private Optional<ReportChart> chart() {
    return ReportChart.of(IncidentReport.of(night.view()), Locale.ENGLISH, SimulatedNight.TOKYO);
  }

  private String text() {
    return ReportText.of(IncidentReport.of(night.view()), Locale.ENGLISH, SimulatedNight.TOKYO)
        .plain();
  }

  @Test
  void theChartPrefersTheRecoveryAndMarksTheChangesOfAllRuns() {
    assertThat(chart()).isEmpty();
    add("diagnose", "done", measured(Optional.empty(), 0, 0.35));
    assertThat(chart().orElseThrow().recovery()).contains("not measured again");
    assertThat(chart().orElseThrow().series().changes()).isEmpty();
    add(
        "execute",
        "done",
        measured(Optional.of(Text.translated("No request fails.", "")), 0, 0.35, 0.35, 0, 0));
    add("diagnose", "done", measured(Optional.empty(), 0.1, 0.1));
    ReportChart chart = chart().orElseThrow();
    assertThat(chart.series().changes()).containsExactly(SeriesChart.WIDTH / 2.0);
    assertThat(chart.recovery()).isEqualTo("No request fails.");
    assertThat(chart.period()).startsWith("From 11-22 02:13 to 11-22 02:53");
  }

  @Test
  void aRunOfAnEarlierReleaseKeepsItsStoredFormAndSoItsDigest() {
    assertThat(Json.write(night.runs.getFirst())).doesNotContain("finding");
    String stored = Json.write(new IncidentView.Signature("aiko", minute(800), 9, "sha256:1", 0));
    assertThat(stored).doesNotContain("layout");
    assertThat(Json.read(stored, IncidentView.Signature.class).layout()).isZero();
  }

  @Test
  void aReportKeepsTheLayoutInWhichItWasSigned() {
    night = new SimulatedNight().at(9, Kind.FACT, "ben", "", "Since the release");
    add("diagnose", "done", measured(Optional.empty(), 0, 1));
    add("execute", "handed-over", measured(Optional.empty(), 0, 1));
    sign(IncidentView.Signature.LAYOUT);
    assertThat(text())
        .contains("11-22 02:19 Note by ben", "diagnosed, nothing changed", "handed over, not fixed")
        .doesNotContain("· done", "ended: done");
    sign(0);
    assertThat(text())
        .contains("(diagnosis) · done", "ended: done")
        .doesNotContain("Note by", "nothing changed", "not fixed");
  }

  @Test
  void aNoteStandsAtTheTimeThatItSpeaksOfAndNotesOfRunsAreLeftOut() {
    SimulatedNight brief =
        new SimulatedNight()
            .at(5, Kind.FACT, "aiko", minute(-20).toString(), "Release 42\nwent out")
            .at(6, Kind.FACT, "run:triage:prod-a:1", "", "Found nothing");
    assertThat(
            new ReportTimeline(
                    IncidentReport.of(brief.view()),
                    new Wording(Locale.ENGLISH, SimulatedNight.TOKYO))
                .lines())
        .hasSize(3)
        .startsWith("11-22 01:50 Note by aiko: Release 42 went out");
  }

  private void sign(int layout) {
    night.signature =
        Optional.of(
            new IncidentView.Signature(
                "aiko", minute(800), night.view().revision(), "sha256:1", layout));
  }
}
