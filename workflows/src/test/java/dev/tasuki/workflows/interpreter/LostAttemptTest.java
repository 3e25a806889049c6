package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.timeout;
import static dev.tasuki.workflows.interpreter.ScriptedCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.views.RunMarkdown;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class LostAttemptTest {
  private static final Duration SETTLE = Duration.ofSeconds(20);

  @Test
  void whatIsSafeIsRepeatedAfterSettlingWithTheSameTokenAndTheHint() {
    World world = World.of(action("cordon", "cordon")).loses("cordon").go();
    world.state("cordon", StepState.UNKNOWN).hasRan("cordon");
    world.pass(SETTLE.minusSeconds(1)).hasRan("cordon");
    world.pass(Duration.ofSeconds(1)).hasRan("cordon", "cordon").ended(RunState.DONE);
    assertThat(world.tokens().get(0)).isEqualTo(world.tokens().get(1)).hasSizeLessThanOrEqualTo(64);
    assertThat(world.lastCall("cordon").hint().orElseThrow()).containsEntry("evicted", 3);
    assertThat(world.lastCall("cordon").attempt()).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource(OnFailure.class)
  void nothingElseIsChangedAfterALostAttemptWhoseRepeatIsRefused(OnFailure then) {
    World world = lostAndRefused(then).go().pass(SETTLE);
    world.heldAt("a", "done", "retry", "undo", "abort").hasRan("a", "a");
    world.happened("a").hasRan("a", "a", "b").ended(RunState.DONE);
  }

  @ParameterizedTest
  @EnumSource(OnFailure.class)
  void nothingElseIsChangedAfterALostAttemptWhoseRepeatFindsNoWorker(OnFailure then) {
    World.of(onFailure(timeout(action("a", "cordon"), "1m"), then), action("b", "mail"))
        .loses("cordon")
        .hangs("cordon")
        .go()
        .pass(Duration.ofMinutes(1))
        .ends(
            "cordon",
            failure(RunbookError.NO_WORKER, "no worker").with("neverStarted", true).result())
        .heldAt("a", "done", "retry", "undo", "abort")
        .hasRan("a", "a");
  }

  @Test
  void aRunOfOlderRulesGoesOnAfterARefusedRepeatAsItsHistorySays() {
    lostAndRefused(OnFailure.CONTINUE).goBy(3).pass(SETTLE).hasRan("a", "a", "b");
  }

  private static World lostAndRefused(OnFailure then) {
    return World.of(onFailure(action("a", "cordon"), then), action("b", "mail"))
        .loses("cordon")
        .fails("cordon", RunbookError.TARGET_INVALID);
  }

  @Test
  void nothingElseIsUndoneAfterALostUndoWhoseRepeatIsRefused() {
    World world =
        World.of(action("a", "cordon"), action("b", "cordon"), action("c", "mail"))
            .fails("mail", RunbookError.TARGET_INVALID)
            .loses("uncordon")
            .fails("uncordon", RunbookError.TARGET_INVALID)
            .go()
            .abort("", true)
            .pass(SETTLE);
    assertThat(world.ran()).endsWith("b/undo", "b/undo");
    assertThat(world.happened("b/undo").ended(RunState.ABORTED).ran()).endsWith("a/undo");
  }

  @Test
  void whatTakesATokenIsRepeatedWithTheSameOne() {
    World world = World.of(action("t", "tokened")).loses("tokened").go().pass(SETTLE);
    world.hasRan("t", "t").ended(RunState.DONE);
    assertThat(world.tokens().get(0)).isEqualTo(world.tokens().get(1));
  }

  @Test
  void whatTheProbeFoundToHaveHappenedIsNotRepeated() {
    TreeMap<String, Object> output = new TreeMap<>();
    output.put("instance", "i-2");
    World world =
        World.of(gated(action("replace", "replace")))
            .loses("replace")
            .probes("replace", new ProbeAnswer.Happened(new ActionAnswer(output, true)))
            .go()
            .approve(World.HANAKO)
            .pass(SETTLE);
    world.hasRan("replace").ended(RunState.DONE).state("replace", StepState.DONE);
  }

  @Test
  void whatTheProbeFoundNotToHaveHappenedIsRepeated() {
    World.of(gated(action("replace", "replace")))
        .loses("replace")
        .probes("replace", new ProbeAnswer.DidNotHappen("no activity has our mark"))
        .go()
        .approve(World.HANAKO)
        .pass(SETTLE)
        .hasRan("replace", "replace")
        .ended(RunState.DONE);
  }

  @Test
  void nothingIsProbedBeforeItHasSettled() {
    World world =
        World.of(gated(action("replace", "replace")))
            .loses("replace")
            .go()
            .approve(World.HANAKO)
            .pass(SETTLE.minusSeconds(1));
    assertThat(world.made).noneMatch(call -> call.kind() == CallKind.PROBE);
  }

  @Test
  void aPersonIsAskedWhereTheProbeCannotTell() {
    World world =
        World.of(gated(action("replace", "replace")))
            .loses("replace")
            .probes("replace", new ProbeAnswer.CannotTell("two marks"))
            .go()
            .approve(World.HANAKO)
            .pass(SETTLE)
            .heldAt("replace", "done", "retry", "undo", "abort")
            .state("replace", StepState.UNKNOWN);
    assertThat(RunMarkdown.of(world.view()))
        .contains("This change may have happened", "tasuki done");
    world.happened("replace").hasRan("replace").ended(RunState.DONE);
  }

  @Test
  void aPersonIsAskedWhereTheProbeFails() {
    World world =
        World.of(gated(action("replace", "replace")))
            .loses("replace")
            .fails("replace/probe", RunbookError.TARGET_DENIED)
            .go()
            .approve(World.HANAKO)
            .pass(SETTLE)
            .heldAt("replace", "done", "retry", "undo", "abort")
            .state("replace", StepState.UNKNOWN)
            .hasRan("replace");
    assertThat(world.view().open().held().getFirst().why())
        .contains("the check for its effect failed");
  }

  @Test
  void whatCannotBeLookedForIsRepeatedOnlyByAPerson() {
    World world = World.of(action("mail", "mail")).loses("mail").go().pass(SETTLE);
    world.heldAt("mail", "done", "retry", "undo", "abort").pass(Duration.ofDays(3)).hasRan("mail");
    world.retry("mail").hasRan("mail", "mail").ended(RunState.DONE);
    assertThat(world.tokens().get(0)).isEqualTo(world.tokens().get(1));
  }

  @Test
  void anUnansweredRequestIsAsUnknownAsALostWorker() {
    World.of(action("mail", "mail"))
        .fails("mail", RunbookError.OUTCOME_UNKNOWN)
        .go()
        .pass(SETTLE)
        .heldAt("mail", "done", "retry", "undo", "abort");
  }

  @Test
  void whatNeverStartedIsScheduledAgainWithoutAProbe() {
    World world =
        World.of(gated(action("replace", "replace")))
            .neverStarts("replace")
            .go()
            .approve(World.HANAKO);
    world.hasRan("replace", "replace").ended(RunState.DONE);
    assertThat(world.made).noneMatch(call -> call.kind() == CallKind.PROBE);
    assertThat(world.lastCall("replace").attempt()).isEqualTo(1);
  }

  @Test
  void aLostAttemptWhoseTimeIsUpIsNotRepeatedButAskedAbout() {
    World.of(timeout(action("cordon", "cordon"), "10s"))
        .loses("cordon")
        .go()
        .pass(SETTLE)
        .heldAt("cordon", "done", "retry", "undo", "abort")
        .hasRan("cordon");
  }

  @Test
  void passingFailureIsRepeatedWithGrowingPauses() {
    World world =
        World.of(action("cordon", "cordon"))
            .fails("cordon", RunbookError.TARGET_TRANSIENT)
            .fails("cordon", RunbookError.TARGET_UNSENT)
            .go();
    world.pass(Duration.ofSeconds(2)).hasRan("cordon", "cordon");
    world.pass(Duration.ofSeconds(3)).hasRan("cordon", "cordon");
    world.pass(Duration.ofSeconds(1)).hasRan("cordon", "cordon", "cordon").ended(RunState.DONE);
  }

  @Test
  void aThrottledStepWaitsAsLongAsTheTargetAsks() {
    World world =
        World.of(action("cordon", "cordon")).throttled("cordon", Duration.ofSeconds(45)).go();
    world.pass(Duration.ofSeconds(44)).hasRan("cordon");
    world.pass(Duration.ofSeconds(1)).hasRan("cordon", "cordon").ended(RunState.DONE);
  }

  @Test
  void passingFailureEndsWithTheStepsTime() {
    World world = World.of(timeout(action("cordon", "cordon"), "10s"));
    for (int i = 0; i < 5; i++) {
      world.fails("cordon", RunbookError.TARGET_TRANSIENT);
    }
    world
        .go()
        .pass(Duration.ofMinutes(1))
        .heldAt("cordon", "retry", "skip", "done", "undo", "abort");
    world.retry("cordon").pass(Duration.ofMinutes(1)).ended(RunState.DONE);
  }

  @Test
  void afterAConflictWhatWasApprovedIsComparedAgain() {
    World world =
        World.of(gated(action("replace", "replace")))
            .fails("replace", RunbookError.TARGET_CONFLICT)
            .seesUid("replace", "u1")
            .seesUid("replace", "u2")
            .go()
            .approve(World.HANAKO)
            .pass(Duration.ofSeconds(2));
    world.askedAt("replace", 2).hasRan("replace");
    assertThat(Text.inEnglish(world.view().open().approvals().getFirst().differenceTexts()))
        .containsExactly("replace uid: was \"u1\", is \"u2\"");
  }

  @Test
  void anAttemptThatWasAnsweredIsHeldWithTheAnswerAndNotCalledLost() {
    CallFailure answer =
        CallFailure.reported(RunbookError.OUTCOME_UNKNOWN, Text.unkeyed("503 the queue is full"));
    World unsafe =
        World.of(action("a", "mail")).hangs("mail").go().ends("mail", answer).pass(SETTLE);
    World probed =
        World.of(gated(action("a", "replace")))
            .hangs("replace")
            .probes("replace", new ProbeAnswer.CannotTell("two marks"))
            .go()
            .approve(World.HANAKO)
            .ends("replace", answer)
            .pass(SETTLE);

    assertThat(List.of(unsafe, probed))
        .allSatisfy(world ->
            assertThat(world.view().open().held().getFirst().why())
                .contains("503 the queue is full")
                .doesNotContain("was lost"));
  }
}
