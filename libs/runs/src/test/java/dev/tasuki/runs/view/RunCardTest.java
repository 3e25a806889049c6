package dev.tasuki.runs.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.RunStatus;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunCardTest {
  private static final String PATH = "eachPlan.0/rollBack";

  private static RunView run(RunState state, String path, String title, Object... fields) {
    StepView step = SampleRuns.step(path, 0, "action", title, "kubernetes.restart", 0, 1, 1);
    SortedMap<String, Object> json =
        Json.tree(SampleRuns.view("", state, List.of(), "", List.of(), List.of(), List.of(step)));
    for (int at = 0; at < fields.length; at += 2) {
      if (fields[at + 1] instanceof Text text) {
        json.put(fields[at].toString(), text.english());
        json.put(fields[at] + "Text", text);
      } else {
        json.put(fields[at].toString(), fields[at + 1]);
      }
    }
    return Json.convert(json, RunView.class);
  }

  private static RunChange change(String what, UndoState undo) {
    return new RunChange(
        PATH,
        "kubernetes.restart",
        what,
        true,
        undo,
        List.of("aiko"),
        SampleRuns.START,
        Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "done, execute, FIXED, done",
    "done, diagnose, NOT_FIXED, 'diagnosed, nothing changed'",
    "done, dry-run, NOT_FIXED, 'finished, nothing changed'",
    "unverified, execute, UNVERIFIED, 'changed, not verified'",
    "handed-over, execute, NOT_FIXED, 'handed over, not fixed'",
    "no-action, execute, NOT_FIXED, no action",
    "made-up, execute, UNKNOWN, made-up"
  })
  void onlyAnExecutionThatIsDoneCountsAsFixed(
      String state, String mode, RunStatus.Verdict verdict, String words) {
    assertThat(RunStatus.of(state, mode, Locale.ENGLISH)).isEqualTo(new RunStatus(words, verdict));
  }

  @Test
  void aFailedRunNamesItsStepsInTheReadersLanguageAndKeepsItsStoredEnglish() {
    Text why = Text.join(": ", PATH + " api", Text.of("run.lost"));
    Text now =
        Text.of("now.ended", "aborted", Text.of("ending.with-left-changes", why, List.of(PATH)));
    RunView run =
        run(
            RunState.ABORTED,
            PATH,
            PATH + " api",
            "wrong",
            why,
            "now",
            now,
            "changes",
            List.of(change(PATH + " api", UndoState.REGISTERED)));

    RunCard english = RunCard.of(run, Locale.ENGLISH);

    assertThat(english.result())
        .isEqualTo(
            "Restart the pods (rollBack): api: its last attempt was lost"
                + " (left as is: Restart the pods (rollBack): api)");
    assertThat(english.wrong(RunCard.Source.RESULT)).isEmpty();
    assertThat(english.changes().getFirst().remarks())
        .containsExactly("not undone", "approved by aiko");
    assertThat(english.toString()).doesNotContain("eachPlan");
    assertThat(RunCard.of(run, Locale.JAPANESE).toString()).doesNotContain("eachPlan", "Restart");
    assertThat(run.progress().now()).contains("[" + PATH + "]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drain|Drain n1",
        "drain/undo|the undo of \"Drain n1\"",
        "drain/guard/0-budget/read|a guard of \"Drain n1\"",
        "/premise/guard/0-ill|the premise of the run"
      })
  void aStepThatTheTreeLacksIsCalledAfterItsOwner(String path, String title) {
    Text held = Text.of("now.held", path, "retry");

    assertThat(
            RunCard.of(run(RunState.HELD, "drain", "Drain n1", "now", held), Locale.ENGLISH).now())
        .isEqualTo("held at " + title + ", waits for a person: retry");
  }

  @Test
  void wordsOfOthersThatEqualAPathStayAsTheyAre() {
    StepTitles titles = StepTitles.of(run(RunState.HELD, "node", "Read the node"));

    assertThat(
            List.of(
                Text.literal("node: gone"),
                Text.of("run.unprepared", Text.join(": ", "node", "gone")),
                Text.of("child.done", "other", Text.join(" ", "shop/api is down.", "Restart it.")),
                Text.of("child.failed", "other", Text.of("run.unknown", "shop/api を再起動", "lost"))))
        .allSatisfy(text -> assertThat(titles.in(text)).isEqualTo(text));
  }

  @Test
  void whatAnEarlierReleaseStoredAsWrongIsShownAsItIs() {
    RunView run = run(RunState.HELD, "drain", "Drain n1", "wrong", "drain: never started");

    assertThat(RunCard.of(run, Locale.ENGLISH).wrong()).isEqualTo("drain: never started");
  }

  @ParameterizedTest
  @CsvSource({"node, a step", "eachPlan.0/rollBack api, 'a step: api'", "Drain n1, Drain n1"})
  void aStepOfAChildHasNeitherItsPathNorTheTitleOfAStepOfTheParent(String label, String shown) {
    StepTitles titles = StepTitles.of(run(RunState.HELD, "node", "Read the node"));
    Text failed = Text.of("child.failed", "other", Text.join(": ", label, "gone"));
    Text unknown = Text.of("child.aborted", "other", Text.of("run.unknown", label, "gone"));

    assertThat(titles.in(failed).english()).isEqualTo("other ended failed: " + shown + ": gone");
    assertThat(titles.in(unknown).english()).endsWith("whether \"" + shown + "\" happened: gone");
  }

  @Test
  void changesWithTheSameTitleAreCounted() {
    StepTitles titles = StepTitles.of(run(RunState.ABORTED, "node", "Read the node"));
    Text left =
        Text.of("ending.with-left-changes", "Aborted", List.of("Restart", "Drain", "Restart"));

    assertThat(titles.in(left).english()).isEqualTo("Aborted (left as is: Restart ×2, Drain)");
  }

  @Test
  void aListShowsTheTitleOfAStepAndKeepsItsPathForPrograms() {
    RunView run =
        run(RunState.HELD, "drain", "Drain n1", "now", Text.of("now.held", "drain", "retry"));

    Text now = NowText.forLists(run).oneLine().cut(300);

    assertThat(now.english()).isEqualTo(run.progress().now());
    assertThat(NowText.listed(now, Locale.ENGLISH)).startsWith("held at Drain n1,");
    assertThat(NowText.listed(now, Locale.JAPANESE)).contains("Drain n1").doesNotContain("drain");
  }

  @ParameterizedTest
  @CsvSource({"putBack, clean-up", "Enforce it, Enforce it"})
  void aCleanUpThatHasNotBegunIsNotCalledByItsPath(String label, String shown) {
    RunChange change =
        new RunChange(
            PATH,
            "kubernetes.patch",
            "Relax it",
            true,
            UndoState.NONE,
            List.of(),
            SampleRuns.START,
            Optional.of(new CleanUp(label, false)));
    RunView run = run(RunState.ABORTED, PATH, "Relax it", "changes", List.of(change));

    assertThat(StepTitles.of(run).name(label).english()).isEqualTo(shown);
  }

  @Test
  void theCommandThatAnAlertProposesIsNoReasonButAUsersWordsAre() {
    String proposal =
        "Proposed; nothing has been changed so far. To carry it out: /runbook start r";
    AlertOrigin alert = new AlertOrigin("main", "1", "Errors", "", "", SampleRuns.START, true);
    RunView ofAlert = run(RunState.DONE, PATH, "", "alert", alert, "reason", proposal);
    RunView ofUser = run(RunState.DONE, PATH, "", "reason", "INC-7");

    assertThat(RunCard.of(ofAlert, Locale.ENGLISH).reason()).isEmpty();
    assertThat(RunCard.of(ofUser, Locale.ENGLISH).reason()).isEqualTo("INC-7");
  }
}
