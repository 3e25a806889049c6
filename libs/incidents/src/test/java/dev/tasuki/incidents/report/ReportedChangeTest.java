package dev.tasuki.incidents.report;

import static dev.tasuki.incidents.model.SimulatedNight.RUN;
import static dev.tasuki.incidents.model.SimulatedNight.TOKYO;
import static dev.tasuki.incidents.model.SimulatedNight.minute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.SimulatedNight;
import dev.tasuki.incidents.report.ReportedChange.Fate;
import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReportedChangeTest {
  private static final String SILENCE = "alertmanager.silence";
  private static final String APPLY = "kubernetes.apply";

  private final SimulatedNight night = new SimulatedNight();

  private static RunChange change(String what, String action, UndoState undo) {
    return new RunChange(
        what, action, what, true, undo, List.of("aiko"), minute(5), Optional.empty());
  }

  private static RunChange bypass(String what, boolean cleanedUp) {
    return new RunChange(
        what,
        APPLY,
        what,
        true,
        UndoState.NONE,
        List.of(),
        minute(5),
        Optional.of(new CleanUp("Enforce it", cleanedUp)));
  }

  private void ran(String id, String state, RunChange... changes) {
    night.runs.add(
        new IncidentRun(
            id,
            "r",
            "R",
            "prod-a",
            "execute",
            "ben",
            minute(1),
            Optional.of(minute(6)),
            state,
            Text.EMPTY,
            List.of(),
            List.of(changes),
            List.of(),
            List.of(),
            Optional.empty()));
  }

  private List<Fate> fates() {
    return ReportedChange.of(night.view()).stream().map(ReportedChange::fate).toList();
  }

  private String text(Locale language) {
    return ReportText.of(IncidentReport.of(night.view()), language, TOKYO).plain();
  }

  @Test
  void theReleaseThatAFailedRunLeftIsSaidToBeInEffect() {
    ran(
        RUN,
        "refused",
        change("Silence it", SILENCE, UndoState.DEBT),
        change("Deploy the previous release", APPLY, UndoState.REGISTERED));
    assertThat(fates()).containsExactly(Fate.UNDO_FAILED, Fate.STANDS_AFTER_FAILURE);

    night.at(9, Kind.SETTLED, "taro", "Silence it", "Lifted with amtool");
    night.at(9, Kind.SETTLED, "taro", "Node n1 cordon", "It stays");

    assertThat(text(Locale.ENGLISH))
        .contains(
            "Settled manually: Silence it",
            "SETTLED MANUALLY: Silence it. taro says: Lifted with amtool",
            "STILL IN EFFECT: Deploy the previous release. The run later ended",
            "FOUND before closing: Node n1 cordon. taro says: It stays")
        .doesNotContain("FOUND before closing: Silence");
    assertThat(text(Locale.JAPANESE)).contains("【適用中】Deploy the previous release。その後、実行は成功せず");
  }

  @Test
  void whatAnUndoOrACleanUpEndedIsTakenBack() {
    ran(
        RUN,
        "aborted",
        change("a", APPLY, UndoState.UNDONE),
        bypass("b", true),
        bypass("c", false),
        bypass("d", false),
        change("e", APPLY, UndoState.RUNNING));
    night.at(9, Kind.SETTLED, "taro", "d (" + RUN + ")", "Set by hand");
    assertThat(fates())
        .containsExactly(
            Fate.UNDONE, Fate.CLEANED_UP, Fate.NOT_CLEANED_UP, Fate.SETTLED, Fate.UNKNOWN);
    assertThat(
            ReportText.withOverview(IncidentReport.of(night.view()), Locale.ENGLISH, TOKYO)
                .overview()
                .getLast())
        .contains(
            "in effect: \"c\". Other changes: 2 rolled back, 1 settled manually, 1 not known");
  }

  @Test
  void aSilenceIsGoneOnlyOnceNothingIsLeftOfIt() {
    ran(RUN, "done", change("Silence it", SILENCE, UndoState.REGISTERED));
    night.obstacles.add(
        new IncidentView.Obstacle("L1", IncidentView.Cause.LEFTOVER, RUN, "Silence it"));
    assertThat(fates()).containsExactly(Fate.STANDS);
    night.obstacles.clear();
    night.at(9, Kind.FOUND, "run:c", "1", "Alertmanager silence 1");
    assertThat(fates()).containsExactly(Fate.UNKNOWN);
    night.at(10, Kind.FOUND, "run:c", "0", "");
    assertThat(fates()).containsExactly(Fate.GONE);
  }

  @Test
  void aChildTellsItsOwnChangesAndTheLogThoseOfForgottenRuns() {
    night.at(2, Kind.RUN_CHANGED, "", "old:prod-b:1", "Scale it");
    ran(RUN, "done", change("child", "run", UndoState.REGISTERED));
    ran(
        RUN + ":child",
        "done",
        change("Restart it", "people.task", UndoState.NONE),
        change("Tell", "people.notify", UndoState.NONE));
    assertThat(ReportedChange.of(night.view()))
        .extracting(it -> it.what() + " " + it.target() + " " + it.fate().word())
        .containsExactly("Scale it prod-b unknown", "Restart it prod-a done");
  }

  @Test
  void theJsonHasTheThreeLinesAndTheChanges() {
    IncidentReport report =
        ReportText.withOverview(
            IncidentReport.of(SimulatedNight.whole().view()), Locale.ENGLISH, TOKYO);
    assertThat(report.overview())
        .containsExactly(
            "What happened: Checkout answers 5xx (SEV1), detected at 2026-11-22 02:10 JST, resolved after 1 h 1 min. Impact: All payments for 40 minutes",
            "Cause: 接続プールの上限が 5 に下がっていた。 レビューで見落とした。",
            "Status (DRAFT, not signed): closed. Changes: 1 done. Open items: 1");
    assertThat(Json.write(report)).contains("\"overview\":[", "\"fate\":\"done\"");
  }

  @Test
  void aSettledItemIsListedAlthoughItsNameBeginsWithThatOfAChange() {
    ran(RUN, "refused", change("Silence n1", SILENCE, UndoState.DEBT));
    night.at(9, Kind.SETTLED, "taro", "Silence n1 (" + RUN + ")", "Lifted");
    night.at(9, Kind.SETTLED, "taro", "Silence n12", "It stays");

    assertThat(text(Locale.ENGLISH))
        .contains("FOUND before closing: Silence n12")
        .containsOnlyOnce("FOUND before closing");
  }
}
