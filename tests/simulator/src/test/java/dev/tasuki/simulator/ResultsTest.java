package dev.tasuki.simulator;

import static java.util.Locale.ENGLISH;
import static java.util.Locale.JAPANESE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.ShownSteps;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.ChangeTry;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.RunStatus;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What responders read about a run's changes, before they decide and after its end. */
final class ResultsTest {
  private static final String SCRIPT =
      "action: script.run, with: { runner: hosts, identity: deploy, host: \"${host}\", script: change, env: { VALUE: x }, outputs: { receipt: string } }";
  private static final String NO_UNDO = "undo: { none: It stays. }";
  private static final String UNDO = "undo: [{ id: back, " + SCRIPT + " }]";
  private static final String B_FAILS = "'first hosts.1/restart script.run #1': fails-halfway 1";
  private static final String THEN = B_FAILS + ", 'first hosts.1/restart hold #1': ";
  private static final String CHECK =
      "{ id: disk, action: store.get, with: { host: a } }, { assert: '!steps.disk.ready', message: It is full. }";

  @TempDir private Path folder;

  private static String fleet(String keys) {
    return "{ id: hosts, title: Restart each host, gate: Go, lock: x, foreach: { in: \"['a', 'b', 'c']\", as: host }, steps: [{ id: restart, title: Restart, %s, %s }] }"
        .formatted(SCRIPT, keys);
  }

  private Play playFiles(String files, String deviations) throws IOException {
    Story story =
        Story.read(
            Files.writeString(
                folder.resolve("story.yaml"),
                "files: { %s }\ndeviations: { %s }".formatted(files, deviations)));
    Plan plan = new Plan(story.files());
    assertThat(plan.errors).isEmpty();
    Play play = Play.of(plan, Choices.of(story.deviations()));
    assertThat(play.violation()).as(play::report).isEmpty();
    return play;
  }

  private Play play(String steps, String deviations) throws IOException {
    return playFiles("first: { steps: [" + steps + "] }", deviations);
  }

  private static RunView end(Play play) {
    return Json.read(
        Json.write(play.temporal().runs.get("first").interpreter().view()), RunView.class);
  }

  @Test
  void aChangeThatReportsItsFailureInAFieldIsListedAsFailed() throws IOException {
    RunView end =
        end(
            play(
                "{ id: set, action: store.token, with: { host: a, value: x }, on-failure: continue }",
                "'first set store.token #1': fails-halfway 2"));

    assertThat(end.results().caveat()).contains("incomplete");
    assertThat(end.changes()).extracting(RunChange::outcome).containsExactly(ChangeTry.FAILED);
  }

  @Test
  void aSkippedHostIsNamedAndNothingAboutItIsGreen() throws IOException {
    RunView end = end(play(fleet(NO_UNDO), THEN + "skip 1"));
    RunCard card = RunCard.of(end, ENGLISH);

    assertThat(Json.tree(end)).containsEntry("state", "done").containsEntry("caveat", "incomplete");
    assertThat(card.now())
        .isEqualTo(
            "incomplete: Restart each host: 2 of 3 done; b failed and was skipped by responder.");
    assertThat(RunCard.of(end, JAPANESE).now())
        .isEqualTo("一部のみ完了: Restart each host: 3 件中 2 件が完了しました。b は失敗し、responder がスキップしました。");
    assertThat(card.status().verdict()).isEqualTo(RunStatus.Verdict.UNVERIFIED);
    assertThat(card.changes())
        .map(it -> (it.what() + " " + it.doubt()).strip())
        .containsExactly("Restart · a", "Restart · b RAN AND FAILED", "Restart · c");
    assertThat(ShownSteps.of(end, ENGLISH, it -> it))
        .map(StepHeading::step)
        .filteredOn(it -> it.kind().equals("item"))
        .map(StepView::state)
        .containsExactly(StepState.DONE, StepState.FAILED, StepState.DONE);
    assertThat(IncidentRun.of(end).brief().shownState()).isEqualTo("incomplete");
  }

  @Test
  void aFailureThatTheRunbookGoesOnFromIsNamedAlsoByItsParent() throws IOException {
    String steps =
        fleet("on-failure: continue")
            .replace("script.run", "script.read")
            .replace("deploy", "look")
            .replaceFirst("change, env.*string }", "look")
            .replace("Restart", "Check");
    String dead = "'first hosts gate is open #1': host-dead 2";

    assertThat(end(play(steps, dead)).result().english())
        .isEqualTo("Check each host: 2 of 3 done; b could not be reached.");
    assertThat(
            end(play(steps + ", { finish: { outcome: done, message: Checked. } }", dead))
                .result()
                .english())
        .isEqualTo("Checked. (Check each host: 2 of 3 done; b could not be reached)");
    assertThat(
            end(playFiles(
                    "first: { steps: [{ id: inner, run: child }] }, child: { steps: ["
                        + steps
                        + "] }",
                    dead.replace("first", "first:inner")))
                .shownState())
        .isEqualTo("incomplete");
  }

  @Test
  void aHostThatSucceedsAtItsRetryIsGreenAndShowsWhenEachTryWasSent() throws IOException {
    Play play = play(fleet(NO_UNDO), THEN + "retry 1");
    RunView end = end(play);
    List<ChangeTry> tries = end.changes().get(1).tries();
    List<Effect> effects = play.scene().targets.of(new StepId("first", "hosts.1/restart")).toList();

    assertThat(RunCard.of(end, ENGLISH).now()).isEqualTo("done: Every step is done.");
    assertThat(tries).map(ChangeTry::outcome).containsExactly("failed", "succeeded");
    assertThat(tries)
        .zipSatisfy(
            effects,
            (one, effect) ->
                assertThat(one.at()).isBetween(effect.began.minusMillis(10), effect.began));
    assertThat(end.changes().get(1).at()).isEqualTo(tries.getLast().at());
  }

  @Test
  void aRunIsOnlyCalledUndoneIfNothingRemains() throws IOException {
    Play without = play(fleet(NO_UNDO), THEN + "undo 1");
    Play with = play(fleet(UNDO), THEN + "undo 1");

    assertThat(without.scene().statements.previews.get("first").takenBack()).isEmpty();
    assertThat(end(without).result().english())
        .isEqualTo("Rollback ordered by responder: checked (2 changes remain; none has an undo)");
    assertThat(RollbackPreview.inWords(end(without), ENGLISH))
        .containsExactly(
            "No change can be undone.", "An undo leaves 2 changes: Restart · a, Restart · b.");
    assertThat(with.scene().statements.previews.get("first").takenBack())
        .map(RunChange::path)
        .containsExactly("hosts.1/restart", "hosts.0/restart");
    assertThat(end(with).result().english()).isEqualTo("Undone by responder: checked");
  }

  @Test
  void aSecondReasonForTheEndIsSetOffFromTheFirst() throws IOException {
    RunView end =
        end(
            play(
                fleet(UNDO),
                THEN
                    + "undo 1, 'first hosts.1/restart/undo/back script.run #1': fails-halfway 1,"
                    + " 'first hosts.1/restart/undo/back hold #1': abort-and-leave 1"));

    assertThat(end.result().english())
        .startsWith("Rollback ordered by responder: checked; Aborted by responder: checked");
    assertThat(end.result().in(Locale.JAPANESE)).contains("checked。responder が中止");
  }

  @Test
  void aFinallyIsListedAfterTheStepsOfItsGroup() throws IOException {
    String read = "{ id: %s, action: store.get, with: { host: a } }";
    String group = "{ id: %s, steps: [%s], finally: [" + read + "] }";
    String inner = group.formatted("inner", read.formatted("one"), "two");

    RunView end =
        end(play(group.formatted("outer", inner, "three") + ", " + read.formatted("four"), ""));

    assertThat(end.steps())
        .map(step -> step.path().replaceAll(".*/", ""))
        .containsExactly("outer", "inner", "one", "two", "three", "four");
  }

  @Test
  void aRunWhoseCleanupWasAbandonedIsIncomplete() throws IOException {
    RunView end =
        end(
            play(
                "{ id: all, steps: [{ wait: 1s }], finally: [{ id: last, action: store.get, with: { host: a } }] }",
                "'first last store.get #1': refused 1, 'first last hold #1': abort-and-leave 1"));

    assertThat(RunCard.of(end, ENGLISH).now())
        .startsWith("incomplete: The run was stopped during its cleanup. Aborted by");
  }

  @Test
  void anAbortedRunNamesTheCleanupThatAloneHasChangedSomething() throws IOException {
    String steps =
        "{ id: all, steps: [{ wait: 1s }], finally: [{ id: tidy, action: store.safe, with: { host: a, value: x } }] }, { id: next, action: store.get, with: { host: a } }";
    String abort = "'first next store.get #1': refused 1, 'first next hold #1': abort-and-leave 1";

    assertThat(end(play(steps, abort)).result().english())
        .endsWith("(only these cleanup steps may have changed something: tidy)");
    assertThat(end(play(steps.substring(steps.indexOf("{ id: next")), abort)).result().english())
        .endsWith("(nothing was changed)");
  }

  @Test
  void aCheckThatFindsAFaultHasFailedButAPreconditionRefuses() throws IOException {
    RunView check = end(play(CHECK, ""));

    assertThat(check.state()).isEqualTo(RunState.REFUSED);
    assertThat(RunStatus.of(check, ENGLISH))
        .isEqualTo(new RunStatus("check failed", RunStatus.Verdict.FAILED));
    assertThat(end(play(fleet(UNDO) + ", " + CHECK, "")).shownState()).isEqualTo("check-failed");
    assertThat(end(play(CHECK + ", " + fleet(UNDO), "")).shownState()).isEqualTo("refused");
    assertThat(end(play("{ assert: \"params.host == 'b'\", message: Name b. }", "")).shownState())
        .isEqualTo("refused");
  }
}
