package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.script.Preview;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.SourceText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A script with a preview runs only under an approval of a preview that nothing has used yet. */
final class PreviewsTest {
  private static final String PREVIEW = "script.preview";
  private static final String RUN = "script.run";
  private static final Person APPROVER = new Person("taro", List.of("@sre"));
  private static final ExecutionReport FAILED = new ExecutionReport.Failed(Text.literal("exit 3"));
  private static final ExecutionReport LOST = new ExecutionReport.Lost(Text.literal("rebooted"));
  private static final String RUNBOOK =
      """
      runbook: stack
      runner: infra
      steps:
        - id: apply
          gate: Apply?
          preview: ./plan
          script.run: apply
          undo: { none: It stays. }
      """;

  private static World world(Mode mode, String key, String... previews) {
    var checked =
        RunbookChecker.check(
            new SourceText("stack.yaml", RUNBOOK + "    " + key), StandardCatalogue.get());
    assertThat(checked.problems()).isEmpty();
    World world = new World(checked.runbook().orElseThrow().pin(), mode);
    for (String summary : previews) {
      world.reports(PREVIEW, preview(summary));
    }
    return world;
  }

  private static World previewing(String... summaries) {
    return world(Mode.EXECUTE, "", summaries);
  }

  private static ExecutionReport preview(String summary) {
    Preview preview =
        new Preview(
            summary,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            0,
            summary.equals("nothing"),
            false,
            "",
            false,
            "",
            Optional.empty());
    return new ExecutionReport.Succeeded(new ActionAnswer(Json.tree(preview), false));
  }

  private static OpenApproval request(World world) {
    assertThat(world.view().open().approvals()).hasSize(1);
    return world.view().open().approvals().getFirst();
  }

  private static Object summaryIn(Map<String, Object> input) {
    return String.valueOf(((Map<?, ?>) input.getOrDefault("preview", Map.of())).get("summary"));
  }

  private static Object asked(World world) {
    return summaryIn(request(world).steps().getFirst().input());
  }

  private static List<Object> applied(World world) {
    return world.made.stream()
        .filter(call -> call.activity().equals(RUN))
        .map(call -> summaryIn(((ActionCall) call.input()).input()))
        .toList();
  }

  private static HeldStep held(World world) {
    assertThat(world.view().open().held()).hasSize(1);
    return world.view().open().held().getFirst();
  }

  @Test
  void theScriptGetsThePreviewThatWasApproved() {
    World world = previewing("first").go();
    assertThat(asked(world)).isEqualTo("first");
    assertThat(applied(world.approve(APPROVER).ended(RunState.DONE))).containsExactly("first");
  }

  @Test
  void nobodyIsAskedIfThereIsNothingToDo() {
    assertThat(applied(previewing("nothing").go().ended(RunState.DONE))).isEmpty();
  }

  @Test
  void aDryRunRunsThePreviewButNotTheScript() {
    World world = world(Mode.DRY_RUN, "", "first").go().ended(RunState.DONE);
    assertThat(world.made).anyMatch(call -> call.activity().equals(PREVIEW));
    assertThat(applied(world)).isEmpty();
  }

  @Test
  void aPreviewThatTheRunnerRefusesGetsARequestOfItsOwn() {
    World world =
        previewing("first")
            .refuses(PREVIEW + "/reserve", RunbookError.PREVIEW_NEEDS_APPROVAL, "not listed")
            .go();
    assertThat(request(world).gate()).isEqualTo("applyPreview");
    assertThat(Text.inEnglish(request(world).differenceTexts())).containsExactly("not listed");
    assertThat(world.made).noneMatch(call -> call.activity().equals(PREVIEW));

    assertThat(asked(world.approve(APPROVER))).isEqualTo("first");
    assertThat(world.lastCall(PREVIEW).approval()).isPresent();
    assertThat(applied(world)).isEmpty();
  }

  @Test
  void aDeniedPreviewNeverRuns() {
    World world =
        previewing("first")
            .refuses(PREVIEW + "/reserve", RunbookError.PREVIEW_NEEDS_APPROVAL, "not listed")
            .go()
            .deny(APPROVER)
            .ended(RunState.DENIED);
    assertThat(world.made).noneMatch(call -> call.activity().equals(PREVIEW));
  }

  @Test
  void aFailureAsksAgainWithWhatRemains() {
    World world = previewing("first", "rest").reports(RUN, FAILED).go().approve(APPROVER);
    assertThat(asked(world)).isEqualTo("rest");
    assertThat(Text.inEnglish(request(world).differenceTexts()))
        .first()
        .asString()
        .contains("exit 3");
    assertThat(applied(world)).containsExactly("first");
    assertThat(applied(world.approve(APPROVER).ended(RunState.DONE)))
        .containsExactly("first", "rest");
  }

  @Test
  void anEqualPreviewIsStillApprovedAgain() {
    World world = previewing("same", "same").reports(RUN, FAILED).go().approve(APPROVER);
    assertThat(request(world).revision()).isEqualTo(2);
    assertThat(applied(world)).hasSize(1);
  }

  @Test
  void aLossAsksAgainWithWhatRemains() {
    World world = previewing("first", "rest").reports(RUN, LOST).go().approve(APPROVER);
    assertThat(asked(world.pass(Duration.ofSeconds(15)))).isEqualTo("rest");
    assertThat(applied(world)).containsExactly("first");
  }

  @Test
  void aLostScriptThatHasLeftNothingToDoIsDone() {
    World world = previewing("first", "nothing").reports(RUN, LOST).go().approve(APPROVER);
    assertThat(applied(world.pass(Duration.ofSeconds(15)).ended(RunState.DONE))).hasSize(1);
  }

  @Test
  void aFailedScriptThatHasLeftNothingToDoIsHeld() {
    World world =
        previewing("first", "nothing", "nothing").reports(RUN, FAILED).go().approve(APPROVER);
    assertThat(held(world).why()).contains("exit 3", "nothing left to do");
    assertThat(applied(world.retry("apply").ended(RunState.DONE))).hasSize(1);
  }

  @Test
  void aFailureRollsBackIfTheAuthorSaysSo() {
    world(Mode.EXECUTE, "on-failure: undo", "first")
        .reports(RUN, FAILED)
        .go()
        .approve(APPROVER)
        .ended(RunState.FAILED);
  }

  @Test
  void anAbortDuringTheNewPreviewAsksAboutTheLostScript() {
    World world = previewing("first").hangs(PREVIEW + "/follow").reports(RUN, LOST).go();
    world.approve(APPROVER).pass(Duration.ofSeconds(15)).abort("", true);
    assertThat(held(world).path()).isEqualTo("apply");
    assertThat(held(world).code()).isEqualTo(RunbookError.OUTCOME_UNKNOWN.id());
  }

  @Test
  void theRetryOfAStoppedScriptMakesANewPreview() {
    World world =
        previewing("first", "rest")
            .reports(RUN, new ExecutionReport.Stopped(Text.literal("killed")))
            .go()
            .approve(APPROVER);
    world.refused(
        world.order(WayOn.RETRY, "apply", new TreeMap<>(Map.of("host", "other")), ""),
        RunbookError.NOT_HELD);
    assertThat(asked(world.retry("apply"))).isEqualTo("rest");
  }

  @Test
  void theRetryOfAnExpiredRequestMakesANewPreview() {
    World world = previewing("first", "later").go().pass(Duration.ofHours(2));
    assertThat(asked(world.retry("apply"))).isEqualTo("later");
  }

  @Test
  void nobodyCanTypeTheResultOfAFailedPreview() {
    World world = previewing().reports(PREVIEW, FAILED).go();
    assertThat(held(world).path()).isEqualTo("applyPreview");
    assertThat(held(world).ways()).contains(WayOn.RETRY).doesNotContain(WayOn.DONE, WayOn.SKIP);
  }
}
