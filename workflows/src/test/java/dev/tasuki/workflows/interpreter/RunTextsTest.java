package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.head;
import static java.util.Locale.JAPANESE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.Stopped;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.views.RunExcerpt;
import dev.tasuki.workflows.interpreter.views.RunMarkdown;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a reader of Japanese is shown of a run, after its view has travelled as JSON. */
final class RunTextsTest {
  private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

  private static RunView sent(World world) {
    return Json.read(Json.write(world.view()), RunView.class);
  }

  private static String terminal(RunView view) {
    return new RunText(new RunText.Style(JAPANESE, false, TOKYO)).render(view, World.BEGIN);
  }

  @Test
  void anItemOfALoopIsToldByWhatNamesItAndNeverAsJson() {
    String causes = "[{'kind': 'selector', 'object': 'Service/api'}, {'kind': 'quota'}]";
    String shown =
        terminal(
            sent(World.of(SampleSteps.each("fixes", causes, 2, 1, SampleSteps.pause("1h"))).go()));
    assertThat(shown).containsSubsequence("  Service/api", "  項目 2").doesNotContain("{", "fixes.0");
  }

  private static World refusing(String message, OnFailure then) {
    return World.of(
            new Step.Assert(head("check", then), new Expression("false"), new Template(message)))
        .go();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Raise the budget, if the cost goes on.",
        "The quota has limits. Raise them first",
        "evicts 2 pods",
        "a · b: Denied.",
        "not before 2026-11-22T09:00:00Z"
      })
  void anAuthorsMessageStaysAsItIs(String message) {
    RunView held = sent(refusing(message, OnFailure.HOLD));
    assertThat(held.open().held().getFirst().whyText().in(JAPANESE)).isEqualTo(message);
    assertThat(terminal(held)).contains("条件の確認: " + message);
    assertThat(NowText.of(sent(refusing(message, OnFailure.UNDO)), JAPANESE, RunTextsTest::inTokyo))
        .isEqualTo("拒否: " + message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo ok, is it", "a: was b", "x; new y", "2026-11-22T09:00:00Z"})
  void aDifferenceShowsBothValuesWhole(String approved) {
    RunView view =
        sent(
            World.of(gatedGroup("act", action("drain", "drain")))
                .seesUid("drain", approved)
                .seesUid("drain", "u2")
                .goBy(6)
                .approve(World.HANAKO));
    assertThat(terminal(view))
        .contains("drain を実行: n1 · uid: 承認時は \"" + approved + "\"、現在は \"u2\"");
    assertThat(RunMarkdown.of(new RunExcerpt(view, 0, 0, false), JAPANESE, TOKYO))
        .contains(approved.replace(":", "\\:"));
  }

  @Test
  void aPausedRunNamesTheCommandThatResumesIt() {
    RunView view = sent(World.of(gatedGroup("act", action("drain", "drain"))).go().turn(true));
    assertThat(Stopped.resume(view)).contains("tasuki resume " + World.ID);
    assertThat(NowText.of(view, JAPANESE, RunTextsTest::inTokyo))
        .startsWith("一時停止中: ")
        .contains("JST");
  }

  @Test
  void whatAnEarlierReleaseCarriedOverIsShownInEnglish() {
    RunMemory memory =
        Json.read(
            "{\"notes\":[\"Denied.\"],\"steps\":{\"a\":{\"detail\":\"guards are read\"}}}",
            RunMemory.class);
    assertThat(memory.notes().getFirst().in(JAPANESE)).isEqualTo("Denied.");
    assertThat(List.copyOf(memory.steps().values()).getFirst().detail().in(JAPANESE))
        .isEqualTo("guards are read");
  }

  private static String inTokyo(String times) {
    return LocalTimes.in(times, TOKYO);
  }
}
