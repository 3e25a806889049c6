package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.undoneBy;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.systems.DoTask;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A run that was set back: what it did after that point is not in its memory any more. */
final class ResetTest {
  private static final Duration SETTLE = Duration.ofSeconds(20);
  private static final String RESET = "reset, now run-2";
  private static final String TASK_CHECK = ActionPhase.RESET_CHECK.activityOf(DoTask.NAME);

  @Test
  void whatIsSafeIsNotRepeatedBeforeAPersonSaysSo() {
    World world = World.of(action("cordon", "cordon")).setBack("cordon", RESET).go();
    world.state("cordon", StepState.UNKNOWN).pass(SETTLE.minusSeconds(1));
    assertThat(world.view().open().held()).isEmpty();
    world.pass(Duration.ofSeconds(1)).heldAt("cordon", "done", "retry", "undo", "abort");
    assertThat(world.view().open().held().getFirst().code()).isEqualTo(RunbookError.RUN_RESET.id());
    world.pass(Duration.ofDays(2)).hasRan("cordon");
    world.retry("cordon").hasRan("cordon", "cordon").ended(RunState.DONE);
    assertThat(world.lastCall("cordon").cleared()).containsExactly(RESET);
    assertThat(world.tokens().get(0)).isEqualTo(world.tokens().get(1));
  }

  @Test
  void oneWordOfAPersonHoldsForEverythingThatMayBeRepeated() {
    World world =
        World.of(action("a", "cordon"), action("b", "tokened"), action("c", "cordon"))
            .setBack("cordon", RESET)
            .go()
            .pass(SETTLE)
            .retry("a");
    world.hasRan("a", "a", "b", "c").ended(RunState.DONE);
    assertThat(world.lastCall("cordon").cleared()).containsExactly(RESET);
    assertThat(world.lastCall("tokened").cleared()).as("it asks for itself").isEmpty();
  }

  @Test
  void aTokenIsNotSentAgainSinceNobodyKnowsWhichOneWasUsedLast() {
    World world = World.of(action("t", "tokened")).setBack("tokened", RESET).go().pass(SETTLE);
    world.hasRan("t").heldAt("t", "done", "retry", "undo", "abort");
    assertThat(world.view().open().held().getFirst().code())
        .isEqualTo(RunbookError.OUTCOME_UNKNOWN.id());
    world.retry("t").hasRan("t", "t").ended(RunState.DONE);
    assertThat(world.lastCall("tokened").cleared()).containsExactly(RESET);
  }

  @Test
  void aProbeLooksForWhateverAnAttemptGroupOfTheLostPartDid() {
    World world =
        World.of(action("replace", "replace"))
            .setBack("replace", RESET)
            .probes("replace", new ProbeAnswer.DidNotHappen("nothing has our mark"))
            .go()
            .pass(SETTLE);
    ActionCall probe =
        world.made.stream()
            .filter(call -> call.kind() == CallKind.PROBE)
            .map(call -> (ActionCall) call.input())
            .findFirst()
            .orElseThrow();
    ActionCall first = world.lastCall("replace");
    assertThat(probe.made(first.token())).as("the first group's").isTrue();
    assertThat(probe.made(first.token().replaceAll("-1$", "-12"))).as("a later one's").isTrue();
    assertThat(first.made(first.token().replaceAll("-1$", "-12"))).isFalse();
    assertThat(probe.made("tasuki-of-another-step-1")).isFalse();
    world.hasRan("replace", "replace").ended(RunState.DONE);
  }

  private static World withTask() {
    var task = with(with(action("move", DoTask.NAME), "text", "Move it."), "who", List.of("@sre"));
    return World.of(SampleRunbooks.withTasks(task));
  }

  @Test
  void aManualTaskIsGivenOutAgainOnlyAfterAPersonSaysThatItWasNotDone() {
    World world = withTask().setBack(TASK_CHECK, RESET).go().pass(SETTLE);
    world.heldAt("move", "done", "retry", "undo", "abort");
    assertThat(world.view().open().forms()).isEmpty();

    world.retry("move");
    assertThat(world.view().open().forms()).hasSize(1);
    assertThat(world.lastCall(TASK_CHECK).cleared()).containsExactly(RESET);
  }

  @Test
  void aManualTaskOfARunThatWasNotSetBackIsGivenOutAtOnce() {
    assertThat(withTask().go().view().open().forms()).hasSize(1);
  }

  @Test
  void aManualTaskThatCouldNotBeCheckedIsNeitherGivenOutNorInDoubt() {
    World world = withTask().neverStarts(TASK_CHECK).go();
    assertThat(world.view().open().forms()).isEmpty();
    assertThat(world.view().changes()).isEmpty();
    assertThat(world.retry("move").view().open().forms()).hasSize(1);
  }

  @Test
  void anotherResetIsAskedAboutAnew() {
    World world =
        World.of(action("a", "cordon"), action("b", "drain"))
            .setBack("cordon", RESET)
            .setBack("drain", "reset, now run-3")
            .go()
            .pass(SETTLE)
            .retry("a")
            .pass(SETTLE)
            .heldAt("b", "done", "retry", "undo", "abort");
    world.retry("b").hasRan("a", "a", "b", "b").ended(RunState.DONE);
    assertThat(world.lastCall("drain").cleared()).containsExactly(RESET, "reset, now run-3");
  }

  @Test
  void whatCannotBeLookedForIsAskedAboutEvenAfterTheResetIsAcknowledged() {
    World world =
        World.of(action("a", "cordon"), action("mail", "mail"))
            .setBack("cordon", RESET)
            .setBack("mail", RESET)
            .go()
            .pass(SETTLE)
            .retry("a");
    assertThat(world.lastCall("mail").cleared()).isEmpty();
    world.pass(SETTLE).heldAt("mail", "done", "retry", "undo", "abort");
    world.happened("mail").hasRan("a", "a", "mail").ended(RunState.DONE);
  }

  @Test
  void whatAPersonSaysDidNotHappenRunsOnce() {
    World world = World.of(action("mail", "mail")).setBack("mail", RESET).go().pass(SETTLE);
    world.retry("mail").hasRan("mail", "mail").ended(RunState.DONE);
    assertThat(world.lastCall("mail").cleared()).containsExactly(RESET);
  }

  @Test
  void whatTheProbeFindsNeedsNoPerson() {
    World.of(action("replace", "replace"))
        .setBack("replace", RESET)
        .probes("replace", new ProbeAnswer.Happened(new ActionAnswer(new TreeMap<>(), true)))
        .go()
        .pass(SETTLE)
        .hasRan("replace")
        .ended(RunState.DONE);
  }

  @Test
  void approvalsFromBeforeAreAskedForAnew() {
    World world =
        World.of(gated(action("replace", "replace")))
            .setBack("replace", RESET)
            .probes("replace", new ProbeAnswer.DidNotHappen("no activity has our mark"))
            .go();
    DecisionRecord before = world.decision(World.HANAKO, Verdict.APPROVE);
    world.send(before).pass(SETTLE).askedAt("replace", 2).hasRan("replace");
    assertThat(world.made)
        .filteredOn(call -> call.kind() == CallKind.PROBE)
        .extracting(call -> ((ActionCall) call.input()).approvedFacts().orElseThrow().get("uid"))
        .as("what it would have been done to")
        .containsExactly("u1");
    OpenApproval request = world.view().open().approvals().getFirst();
    assertThat(Text.inEnglish(request.differenceTexts()))
        .singleElement()
        .asString()
        .contains("set back");
    world.refused(
        Copy.of(before).with("person", World.TARO).with("clickId", "replayed").result(),
        RunbookError.QUESTION_CHANGED);
    world.approve(World.HANAKO).hasRan("replace", "replace").ended(RunState.DONE);
    assertThat(world.lastCall("replace").cleared()).containsExactly(RESET);
  }

  @Test
  void aGateOfAGroupIsAskedAnewForWhatIsStillToCome() {
    World world =
        World.of(gatedGroup("act", action("cordon", "cordon"), action("drain", "drain")))
            .setBack("drain", RESET)
            .go()
            .approve(World.HANAKO)
            .pass(SETTLE)
            .heldAt("drain", "done", "retry", "undo", "abort");
    world.retry("drain").askedAt("act", 2).hasRan("cordon", "drain");
    world.approve(World.TARO).hasRan("cordon", "drain", "drain").ended(RunState.DONE);
  }

  @Test
  void undoingStopsAtAResetToo() {
    World world =
        World.of(
                undoneBy(action("cordon", "cordon"), action("back", "uncordon")),
                action("mail", "mail"))
            .hangs("mail")
            .setBack("uncordon", RESET)
            .go()
            .abort("", true)
            .ends("mail", CallFailure.reported(RunbookError.CANCELLED, Text.unkeyed("stopped")))
            .pass(SETTLE);
    world.heldAt("cordon/undo/back", "done", "retry", "abort");
    world.retry("cordon/undo/back").ended(RunState.ABORTED);
  }

  @Test
  void aRunThatIsOnItsWayOutUndoesWhatMayHaveHappened() {
    World world =
        World.of(undoneBy(action("cordon", "cordon"), action("back", "uncordon")))
            .setBack("cordon", RESET)
            .go()
            .abort("", true);
    world.hasRan("cordon").pass(SETTLE);
    world.hasRan("cordon", "cordon/undo/back").ended(RunState.ABORTED);
  }

  private static World failedOver() {
    return World.of(action("a", "replace"), action("b", "replace"))
        .setBack("replace", Failover.name(2))
        .probes("replace", new ProbeAnswer.DidNotHappen("nothing has our mark"))
        .go()
        .pass(SETTLE);
  }

  @Test
  void afterAFailoverEvenAChangeThatDidNotHappenWaitsForOneWordOfAPerson() {
    World world = failedOver().pass(Duration.ofHours(1)).hasRan("a");

    HeldStep held = world.view().open().held().getFirst();
    assertThat(held.why()).contains("may have aborted");
    assertThat(held.unknown()).isFalse();
    world.retry("a").pass(SETTLE).ended(RunState.DONE);
  }

  @Test
  void aRetryFromTheOldSideDoesNotAnswerALaterHoldWithTheSameNumber() {
    World world = failedOver();
    HeldStep held = world.view().open().held().getFirst();

    assertThat(world.refusal(retryAt(world, held, held.since().minusSeconds(30))))
        .contains("from before the failover");
    world.send(retryAt(world, held, held.since())).pass(SETTLE).ended(RunState.DONE);
  }

  private static CommandRecord retryAt(World world, HeldStep held, Instant at) {
    return new CommandRecord(
        world.view().id(),
        world.view().start().firstRunId(),
        held.path(),
        held.revision(),
        WayOn.RETRY,
        false,
        new Person("ken", List.of("@sre")),
        "",
        "late",
        at);
  }
}
