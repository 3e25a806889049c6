package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.ShownSteps;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.run.ChangeLine;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.workflows.interpreter.views.RunExcerpt;
import dev.tasuki.workflows.interpreter.views.RunMarkdown;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What users are shown of changes that have begun and not ended, and of their undos. */
final class WorkUnderWayTest {
  private static final String RUNBOOK =
      """
      runbook: sample
      title: A sample
      owner: "@sre"
      target: cluster
      lock: hosts
      runner: app
      steps:
        - gate: Go on?
          steps:
            - { id: stop, title: Stop the app, script.run: app stop, undo: app start }
            - { id: move, title: Move the cache, script.run: mv a b, undo: mv b a }
      """;

  private static final String TASK =
      "{ id: tell, title: Tell support, people.task: { text: Tell them., who: ['@sre'] }, undo: { none: It is said. } }";

  private static final String FAILURE = "finish: { outcome: failed, message: No. }";

  private static World world(String lastStep) {
    var checked =
        RunbookChecker.check(
            new SourceText("a.yaml", RUNBOOK + "      - " + lastStep), StandardCatalogue.get());
    assertThat(checked.runbook()).as("%s", checked.problems()).isPresent();
    return World.of(checked.runbook().orElseThrow().pin());
  }

  private static String terminal(RunView view) {
    return new RunText(new RunText.Style(Locale.ENGLISH, false, ZoneOffset.UTC))
        .render(view, World.BEGIN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"script.run/reserve", "script.run", "script.run/follow"})
  void aChangeIsListedWithItsApproverBeforeItsFirstAnswer(String call) {
    World world = world(TASK).hangs(call).go();
    assertThat(world.view().unchanged()).isTrue();

    RunView view = Json.read(Json.write(world.approve(World.HANAKO).view()), RunView.class);

    assertThat(List.of(terminal(view), RunMarkdown.of(view)))
        .allSatisfy(text ->
            assertThat(text)
                .containsPattern("Stop the app.*running.*can be undone.*approved by hanako")
                .doesNotContain("nothing"));
    // Old histories have no announcement for it.
    assertThat(view.worthAnnouncing().unchanged()).isTrue();
  }

  @Test
  void theTimerOfARequestSaysWhoseApprovalIsAwaited() {
    assertThat(world(TASK).go().started.getLast().summary()).startsWith("waits for approval by @");
  }

  @Test
  void inJapaneseTheEffectsOfAChangeAreIntroducedAsItsPreview() {
    World world = world(TASK).foresees("script.run", List.of(Text.of("restart.stops")));

    RunView view = world.go().approve(World.HANAKO).view();

    assertThat(RunCard.of(view, Locale.JAPANESE).changes().getFirst().effects())
        .containsExactly("承認時のプレビュー: 新しい Pod が失敗した時点で中止します");
  }

  @Test
  void anOpenTaskIsNotAnUnknownOutcome() {
    RunView view = world(TASK).go().approve(World.HANAKO).view();

    ChangeLine task = RunCard.of(view, Locale.ENGLISH).changes().getLast();

    assertThat(task.doubt()).isEqualTo("not reported as done yet");
    assertThat(task.alarming()).isFalse();
  }

  @Test
  void undoScriptsAreCalledAfterTheirChanges() {
    RunView view = world(FAILURE).go().approve(World.HANAKO).ended(RunState.FAILED).view();

    assertThat(ShownSteps.of(view, Locale.ENGLISH, it -> it))
        .extracting(StepHeading::text)
        .contains("Undo of: Stop the app", "Undo of: Move the cache");
    assertThat(StepHeading.named(view, "stop/undo/action-1", Locale.JAPANESE))
        .isEqualTo("「Stop the app」の切り戻し");
  }

  @Test
  void theWebUiPointsToTheOutputOnceAScriptHasBegun() {
    World world = world(TASK).go();
    assertThat(RunMarkdown.of(world.view())).doesNotContain("Script output", "Slack");

    RunExcerpt page = new RunExcerpt(world.approve(World.HANAKO).view(), 0, 0, false);
    ConsoleLinks console = new ConsoleLinks(Optional.of("https://tasuki.example.com"));

    assertThat(RunMarkdown.of(page, Locale.ENGLISH, ZoneOffset.UTC, console))
        .contains(
            "(" + console.run(page.view().id()).orElseThrow() + "/output)",
            "`tasuki logs " + page.view().id() + "`");
  }
}
