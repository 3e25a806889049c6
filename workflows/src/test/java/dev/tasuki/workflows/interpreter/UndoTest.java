package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.check;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.finish;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.undoneBy;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleSteps.together;
import static dev.tasuki.workflows.interpreter.ScriptedCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class UndoTest {
  private static final Step.Action A = action("a", "cordon");
  private static final Step.Action B = action("b", "cordon");
  private static final Step.Action BROKEN = onFailure(action("c", "tokened"), OnFailure.UNDO);

  @Test
  void aFailureThatUndoesUnwindsInReverseAndFails() {
    World world = World.of(A, B, BROKEN).fails("tokened", RunbookError.TARGET_DENIED).go();
    world.hasRan("a", "b", "c", "b/undo", "a/undo").ended(RunState.FAILED);
    assertThat(world.view().changes())
        .filteredOn(c -> !c.path().equals("c"))
        .extracting(RunChange::undo)
        .containsOnly(UndoState.UNDONE);
    assertThat(world.lastCall("uncordon").input()).containsEntry("node", "n1");
  }

  @Test
  void anUndoThatTheCatalogueWantsOrderedWaitsForAPerson() {
    World world =
        World.of(A, action("k", "contain"), BROKEN)
            .fails("tokened", RunbookError.TARGET_DENIED)
            .go()
            .hasRan("a", "k", "c")
            .heldAt("k/undo", "retry", "abort");
    assertThat(world.view().open().held().getFirst().code())
        .isEqualTo(RunbookError.UNDO_ASKED.id());
    world.pass(Duration.ofDays(3)).hasRan("a", "k", "c");
    world.retry("k/undo").hasRan("a", "k", "c", "k/undo", "a/undo").ended(RunState.FAILED);
  }

  @Test
  void aDangerousInverseWaitsForAnOrderToo() {
    World.of(
            SampleRunbooks.withInverse(
                new Inverse.ByAction("uncordon", new TreeMap<>()), Risk.DANGEROUS, A, BROKEN))
        .fails("tokened", RunbookError.TARGET_DENIED)
        .go()
        .hasRan("a", "c")
        .heldAt("a/undo", "retry", "abort");
  }

  @Test
  void anInverseAsksForAnOutputThatItsChangeNeverGave() {
    Inverse needsOutput =
        new Inverse.ByAction(
            "uncordon",
            new TreeMap<>(),
            new TreeMap<>(),
            false,
            new TreeMap<>(Map.of("to", "previous")));

    World world =
        World.of(SampleRunbooks.withInverse(needsOutput, Risk.REVERSIBLE, A))
            .switchedOff("cordon", new Standstill(7, true))
            .go()
            .abort("", true)
            .hasRan("a");

    assertThat(world.view().open().held())
        .map(HeldStep::code)
        .containsExactly(RunbookError.UNDO_VALUES_UNKNOWN.id());
    world.send(world.order(WayOn.RETRY, "a/undo", new TreeMap<>(Map.of("to", "x")), ""));
    assertThat(world.lastCall("uncordon").input()).containsEntry("to", "x");
  }

  @Test
  void noUndoIsEvenPreparedWhileTheRunIsPaused() {
    World world = World.of(A, SampleRunbooks.gated(B)).go().turn(true).abort("", true).hasRan("a");

    assertThat(world.view().changes())
        .extracting(RunChange::undo)
        .containsExactly(UndoState.REGISTERED);
    world.turn(false).hasRan("a", "a/undo").ended(RunState.ABORTED);
  }

  @Test
  void anUndoThatWouldMissAReplacedInputAsks() {
    Step.Action change =
        SampleRunbooks.undoneBy(
            SampleRunbooks.with(action("a", "drain"), "node", "n1"),
            SampleRunbooks.with(action("back", "uncordon"), "node", "${run.runbook}"));
    World world =
        World.of(change, BROKEN)
            .refuses("drain", RunbookError.TARGET_DENIED, "no")
            .fails("tokened", RunbookError.TARGET_DENIED)
            .go();

    world.send(world.order(WayOn.RETRY, "a", new TreeMap<>(Map.of("node", "n2")), ""));

    assertThat(world.hasRan("a", "a", "c").view().open().held())
        .map(HeldStep::code)
        .containsExactly(RunbookError.UNDO_VALUES_UNKNOWN.id());
  }

  @Test
  void anUndoThatNobodyOrdersIsLeftByAnAbort() {
    World world =
        World.of(A, action("k", "contain"), BROKEN)
            .fails("tokened", RunbookError.TARGET_DENIED)
            .go()
            .abort("", false)
            .hasRan("a", "k", "c")
            .ended(RunState.FAILED);
    assertThat(world.view().progress().now()).contains("left as is: [a, k, c]");
  }

  @Test
  void theLastMessageHasTheAdviceOfAChangeThatStaysAndNotOfOneThatIsUndone() {
    ActionAnswer advising =
        new ActionAnswer(new TreeMap<>(), true).advising(List.of(Text.literal("Edit the chart.")));
    ActionAnswer stored = Json.read(Json.write(advising), ActionAnswer.class);

    World stays = World.of(A).answers("cordon", stored).go().ended(RunState.DONE);
    World undone =
        World.of(A, BROKEN)
            .answers("cordon", stored)
            .fails("tokened", RunbookError.TARGET_DENIED)
            .go()
            .hasRan("a", "c", "a/undo")
            .ended(RunState.FAILED);

    assertThat(stays.view().progress().now()).endsWith(" Edit the chart.");
    assertThat(undone.view().progress().now()).doesNotContain("Edit the chart.");
  }

  @Test
  void aRefusalUndoesWhatWasDone() {
    World.of(A, check("sane", "1 > 2", OnFailure.UNDO))
        .go()
        .hasRan("a", "a/undo")
        .ended(RunState.REFUSED);
  }

  @Test
  void aChangeIsUndoneAlthoughItsRetryFoundNothingLeftToDo() {
    World.of(action("cordon", "cordon"), check("all", "has(steps.cordon.whole)", OnFailure.HOLD))
        .says("cordon", "changed", true)
        .changesNothing("cordon")
        .go()
        .retry("all")
        .undo("all")
        .hasRan("cordon", "cordon", "cordon/undo");
  }

  @Test
  void whatReportedNoChangeIsNotUndone() {
    World.of(A, finish(FinishOutcome.REFUSED))
        .changesNothing("cordon")
        .go()
        .hasRan("a")
        .ended(RunState.REFUSED);
  }

  @Test
  void whoIsCancelledWhileItRestsForAnotherExecutionUnwindsInThisOne() {
    World.of(A, B)
        .hangs("cordon")
        .go()
        .rest()
        .cancelInTemporal()
        .ends("cordon")
        .hasRan("a", "a/undo")
        .ended(RunState.ABORTED);
  }

  @Test
  void whatHadSettledWhileItRestedIsKnownToHaveSettledWhenItIsCancelled() {
    World.of(together("both", action("t", "tokened"), action("d", "drain")))
        .loses("tokened")
        .hangs("drain")
        .go()
        .rest()
        .pass(Duration.ofMinutes(30))
        .hasRan("t", "d")
        .cancelInTemporal()
        .ends("drain")
        .heldAt("t", "done", "skip", "abort");
  }

  @Test
  void nothingIsUndoneWhileItRestsForAnotherExecution() {
    World.of(A, B).hangs("cordon").go().rest().ends("cordon").hasRan("a");
  }

  @Test
  void whatFailedHalfWayIsUndoneToo() {
    World.of(onFailure(A, OnFailure.UNDO))
        .fails("cordon", RunbookError.TARGET_DENIED)
        .go()
        .hasRan("a", "a/undo")
        .ended(RunState.FAILED);
  }

  @Test
  void whatNeverStartedIsNotUndone() {
    World world = World.of(A).hangs("cordon").go().abort("", true);
    assertThat(world.cancelled).hasSize(1);
    world
        .ends(
            "cordon",
            failure(RunbookError.CANCELLED, "never handed out").with("neverStarted", true).result())
        .hasRan("a")
        .ended(RunState.ABORTED);
  }

  @Test
  void anOwnUndoSeesTheInputsThatTheStepRanWith() {
    Step.Action undo = with(action("back", "uncordon"), "node", "${input.node}");
    World world = World.of(undoneBy(A, undo), finish(FinishOutcome.FAILED)).go();
    world.hasRan("a", "a/undo/back").ended(RunState.FAILED);
    assertThat(world.lastCall("uncordon").input()).containsEntry("node", "n1");
  }

  @Test
  void aPersonMayHaveAHeldRunUndoneAndItFails() {
    World world =
        World.of(A, action("c", "tokened"))
            .fails("tokened", RunbookError.TARGET_DENIED)
            .go()
            .heldAt("c", "retry", "skip", "done", "undo", "abort");
    world.undo("c").hasRan("a", "c", "a/undo").ended(RunState.FAILED);
    assertThat(world.view().result().english())
        .isEqualTo(
            "Rollback ordered by hanako: because (1 change was undone; 1 change remains; it has no undo; 1 may not have happened)");
  }

  @Test
  void whatNobodyKnowsIsAskedBeforeAPersonsUndoGoesOn() {
    World world = World.of(A, action("mail", "mail")).loses("mail").go();
    world
        .pass(Duration.ofSeconds(20))
        .heldAt("mail", "done", "retry", "undo", "abort")
        .undo("mail");
    world.heldAt("mail", "done", "skip", "abort").hasRan("a", "mail");
    world.skip("mail").hasRan("a", "mail", "a/undo").ended(RunState.FAILED);
  }

  @Test
  void aDenialUndoesWhatWasDoneBefore() {
    World.of(A, gated(action("drain", "drain")))
        .go()
        .deny(World.HANAKO)
        .hasRan("a", "a/undo")
        .ended(RunState.DENIED);
  }

  @Test
  void aFinishThatIsGoodUndoesNothing() {
    World.of(A, finish(FinishOutcome.NO_ACTION), B)
        .go()
        .hasRan("a")
        .ended(RunState.NO_ACTION)
        .state("b", StepState.NOT_RUN);
  }

  @Test
  void anUndoThatFailsIsAFailedRollbackAndTheOthersAreStillUndone() {
    World world =
        World.of(A, B, finish(FinishOutcome.FAILED))
            .fails("uncordon", RunbookError.TARGET_DENIED)
            .go();
    world.hasRan("a", "b", "b/undo", "a/undo").heldAt("b/undo", "retry", "done", "abort");
    world.retry("b/undo").hasRan("a", "b", "b/undo", "a/undo", "b/undo").ended(RunState.FAILED);
    assertThat(world.view().changes()).extracting(RunChange::undo).containsOnly(UndoState.UNDONE);
  }

  @Test
  void aFailedRollbackMayBeLeftAndStaysOpen() {
    World world =
        World.of(A, finish(FinishOutcome.FAILED))
            .fails("uncordon", RunbookError.TARGET_DENIED)
            .go()
            .heldAt("a/undo", "retry", "done", "abort");
    world.refused(world.order(WayOn.ABORT, "a/undo", true), RunbookError.NOT_HELD);
    world.abort("a/undo", false).ended(RunState.FAILED);
    assertThat(world.view().changes()).extracting(RunChange::undo).containsOnly(UndoState.DEBT);
  }

  @Test
  void anAbortWhileAChangeIsUnderWayWaitsForItsOutcomeBeforeItUndoes() {
    World world =
        World.of(gatedGroup("act", A, action("drain", "drain"), B))
            .hangs("drain")
            .go()
            .approve(World.HANAKO);
    world.abort("", true).hasRan("a", "drain");
    assertThat(world.cancelled).hasSize(1);
    assertThat(world.view().state()).isEqualTo(RunState.UNDOING);
    world
        .ends(
            "drain",
            CallFailure.reported(RunbookError.CANCELLED, Text.unkeyed("stopped before pod 3")))
        .hasRan("a", "drain", "a/undo")
        .ended(RunState.ABORTED)
        .state("b", StepState.NOT_RUN);
  }

  @Test
  void anAbortAfterALostAttemptFindsOutFirst() {
    TreeMap<String, Object> output = new TreeMap<>();
    World world =
        World.of(A, gated(action("replace", "replace")))
            .loses("replace")
            .probes("replace", new ProbeAnswer.Happened(new ActionAnswer(output, true)))
            .go()
            .approve(World.HANAKO)
            .abort("", true)
            .hasRan("a", "replace");
    world.pass(Duration.ofSeconds(20)).hasRan("a", "replace", "a/undo").ended(RunState.ABORTED);
    world.state("replace", StepState.DONE);
  }

  @Test
  void anAbortAsksFirstWhereNobodyCanFindOut() {
    World world =
        World.of(A, action("mail", "mail"))
            .loses("mail")
            .go()
            .abort("", true)
            .pass(Duration.ofSeconds(20));
    world.heldAt("mail", "done", "skip", "abort").hasRan("a", "mail");
    world.skip("mail").hasRan("a", "mail", "a/undo").ended(RunState.ABORTED);
  }

  @Test
  void anAbortOfAStepWithUnknownOutcomeUndoesItAsIfItHappened() {
    World.of(A, action("mail", "mail"))
        .loses("mail")
        .go()
        .pass(Duration.ofSeconds(20))
        .abort("mail", true)
        .hasRan("a", "mail", "mail/undo", "a/undo")
        .ended(RunState.ABORTED);
  }

  @Test
  void anAbortThatLeavesThingsListsWhatIsLeft() {
    World world =
        World.of(A, onFailure(action("drain", "drain"), OnFailure.HOLD))
            .fails("drain", RunbookError.TARGET_DENIED)
            .go()
            .abort("drain", false)
            .hasRan("a", "drain")
            .ended(RunState.ABORTED);
    assertThat(world.view().progress().now()).contains("left as is: [a, drain]");
  }

  @Test
  void aCancelInTemporalUndoesAndAborts() {
    World world =
        World.of(A, gated(action("drain", "drain")))
            .go()
            .askedAt("drain", 1)
            .cancelInTemporal()
            .hasRan("a", "a/undo")
            .ended(RunState.ABORTED);
    assertThat(world.view().progress().now()).contains("Cancelled in Temporal by tctl@night");
  }

  @Test
  void whoCancelledIsUnknownWhereTheHistoryCannotBeReadAndTheUndoGoesOn() {
    World world =
        World.of(A, gated(action("drain", "drain")))
            .fails("tasuki.canceller", RunbookError.TEMPORAL_UNREACHABLE)
            .go()
            .cancelInTemporal()
            .hasRan("a", "a/undo")
            .ended(RunState.ABORTED);
    assertThat(world.view().progress().now()).contains("Cancelled in Temporal by unknown");
  }

  @Test
  void aLostUndoIsRepeatedByItsOwnRule() {
    World.of(A, finish(FinishOutcome.FAILED))
        .loses("uncordon")
        .go()
        .pass(Duration.ofSeconds(20))
        .hasRan("a", "a/undo", "a/undo")
        .ended(RunState.FAILED);
  }
}
