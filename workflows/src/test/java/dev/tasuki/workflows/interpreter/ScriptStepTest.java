package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.group;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.timeout;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.undoneBy;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.until;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.withScripts;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.within;
import static dev.tasuki.workflows.interpreter.ScriptedCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.asked.HeldCard;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Steps of the repeat class {@code attach}, whose default timeout is 20 minutes here. */
final class ScriptStepTest {
  private static final String SCRIPT = "script";
  private static final String RESERVE = "script/reserve";
  private static final String FOLLOW = "script/follow";
  private static final String RELEASE = "script/release";
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final ExecutionReport RUNNING = new ExecutionReport.Running(HOUR);
  private static final ExecutionReport FAILED = new ExecutionReport.Failed(Text.literal("exit 3"));
  private static final ExecutionReport STOPPED =
      new ExecutionReport.Stopped(Text.literal("killed"));
  private static final ExecutionReport LOST = new ExecutionReport.Lost(Text.literal("rebooted"));

  private static World of(Step... steps) {
    return World.of(withScripts(steps));
  }

  private static World script() {
    return of(undoneBy(action("s", SCRIPT), action("back", "uncordon")));
  }

  @Test
  void noUndoBeginsWhileAReadingScriptIsStillBeingStopped() {
    World world =
        of(action("a", "cordon"), action("read", "look"))
            .hangs("look/follow")
            .hangs("look/release")
            .go()
            .abort("", true);
    assertThat(world.made).noneMatch(call -> call.activity().equals("uncordon"));

    assertThat(world.ends("look/release").ended(RunState.ABORTED).made)
        .anyMatch(call -> call.activity().equals("uncordon"));
  }

  private static World unreachable(World world, int times) {
    for (int i = 0; i < times; i++) {
      world.refuses(FOLLOW, RunbookError.TARGET_UNSENT, "no route to host");
    }
    return world;
  }

  private static ExecutionReport result(Map<String, Object> output) {
    return new ExecutionReport.Succeeded(new ActionAnswer(new TreeMap<>(output), false));
  }

  private static List<String> activities(World world) {
    return world.made.stream().map(RunOrder.Call::activity).toList();
  }

  private static Execution last(World world, String activity) {
    return world.lastCall(activity).execution().orElseThrow();
  }

  @Test
  void aScriptIsReservedStartedFollowedAndOnlyThenReleased() {
    World world = script().go().ended(RunState.DONE);
    assertThat(activities(world)).containsExactly(RESERVE, SCRIPT, FOLLOW, RELEASE);
    assertThat(last(world, SCRIPT).reservation())
        .isPresent()
        .isEqualTo(last(world, RELEASE).reservation());
  }

  @Test
  void theRunSaysThatALogIsMissing() {
    Optional<Text> note = Optional.of(Text.of("script-output.log-missing", "s", "web-1"));
    World world =
        script()
            .reports(
                SCRIPT,
                new ExecutionReport.Succeeded(new ActionAnswer(new TreeMap<>(), true), note))
            .go();

    assertThat(world.ended(RunState.DONE).view().progress().notes())
        .anyMatch(it -> it.contains("on web-1 is missing"));
  }

  @Test
  void aLostStartIsFollowedAndNotRepeated() {
    script().loses(SCRIPT).loses(FOLLOW).go().pass(SECOND).hasRan("s").ended(RunState.DONE);
  }

  @Test
  void aLostReservationIsMadeAgainUnderTheSameNumber() {
    World world = script().loses(RESERVE).go();
    int first = last(world, RESERVE).number();
    world.pass(MINUTE).hasRan("s").ended(RunState.DONE);
    assertThat(last(world, SCRIPT).number()).isEqualTo(first);
  }

  @Test
  void aStartThatNeverArrivedIsRepeatedUnderANewNumberWithAllItsTime() {
    World world = script().loses(SCRIPT).reports(SCRIPT, new ExecutionReport.NeverBegan()).go();
    Execution first = last(world, SCRIPT);
    world.pass(MINUTE).hasRan("s", "s").ended(RunState.DONE);
    assertThat(last(world, SCRIPT).number()).isNotEqualTo(first.number());
    assertThat(last(world, SCRIPT).timeLeft()).isEqualTo(first.timeLeft());
  }

  @Test
  void aStartThatThePlaceRefusedIsNotUndone() {
    script()
        .fails(SCRIPT, RunbookError.TARGET_INVALID)
        .reports(SCRIPT, new ExecutionReport.NeverBegan())
        .go()
        .undo("s")
        .hasRan("s")
        .ended(RunState.FAILED);
  }

  @Test
  void aFailedScriptIsNotRepeatedUnaskedAndIsUndone() {
    script()
        .reports(SCRIPT, FAILED)
        .go()
        .pass(HOUR)
        .heldAt("s", "retry", "skip", "done", "undo", "abort")
        .undo("s")
        .hasRan("s", "s/undo/back");
    script().reports(SCRIPT, FAILED).go().retry("s").hasRan("s", "s").ended(RunState.DONE);
  }

  @Test
  void theButtonsSayWhatARetryRepeatsAndWhatAnUndoTakesBack() {
    RunView failed = script().reports(SCRIPT, FAILED).go().view();
    RunView refused = script().refuses(SCRIPT, RunbookError.TARGET_DENIED, "no").go().view();

    assertThat(previews(failed))
        .map(it -> it.split(":", 2)[0])
        .containsExactly(
            "A retry runs this again from its beginning", "An undo takes back 1 change");
    assertThat(previews(refused)).containsExactly("A retry of this step repeats no change.");
  }

  @Test
  void theRetryOfAScriptThatIsOutOfReachIsCalledReconnect() {
    RunView view = unreachable(script(), 61).go().pass(HOUR).view();

    HeldCard.Way retry =
        HeldCard.Way.of(view, view.open().held().getFirst(), "retry", Locale.ENGLISH);

    assertThat(retry.label()).isEqualTo("Reconnect");
    assertThat(retry.meaningWithPreview())
        .startsWith("Reconnect")
        .endsWith("Nothing is started a second time.");
  }

  @Test
  void noButtonPromisesAnUndoThatDoesNotExist() {
    assertThat(labels(script())).contains("Undo and end");
    assertThat(labels(of(action("s", SCRIPT))))
        .contains("End (no undo is possible)")
        .doesNotContain("Undo and end");
  }

  private static List<String> labels(World world) {
    RunView view = world.reports(SCRIPT, FAILED).go().view();
    return HeldCard.of(view, view.open().held().getFirst(), Locale.ENGLISH, it -> it)
        .ways()
        .stream()
        .map(HeldCard.Way::label)
        .toList();
  }

  private static List<String> previews(RunView view) {
    return HeldCard.of(view, view.open().held().getFirst(), Locale.ENGLISH, it -> it).previews();
  }

  @Test
  void aLostScriptIsProbedOrAskedAbout() {
    script()
        .reports(SCRIPT, LOST)
        .go()
        .pass(MINUTE)
        .hasRan("s")
        .heldAt("s", "done", "retry", "undo", "abort")
        .retry("s")
        .hasRan("s", "s")
        .ended(RunState.DONE);
    script()
        .reports(SCRIPT, LOST)
        .probes(SCRIPT, new ProbeAnswer.DidNotHappen("no file"))
        .go()
        .pass(MINUTE)
        .hasRan("s", "s")
        .ended(RunState.DONE);
  }

  @Test
  void aRetryAttachesToAScriptThatWasOutOfReach() {
    World world =
        unreachable(script(), 61)
            .go()
            .pass(Duration.ofMinutes(4))
            .state("s", StepState.RUNNING)
            .pass(MINUTE)
            .heldAt("s", "done", "retry", "undo", "abort");
    assertThat(activities(world)).doesNotContain(RELEASE);
    assertThat(
            world.refusal(world.order(WayOn.RETRY, "s", new TreeMap<>(Map.of("node", "n2")), "")))
        .contains("may still be running");
    world.retry("s").hasRan("s").ended(RunState.DONE);
  }

  @Test
  void aRefusalToFollowIsUnknownWhateverOnFailureSays() {
    World world = of(onFailure(action("s", SCRIPT), OnFailure.CONTINUE));
    for (int i = 0; i < 3; i++) {
      world.refuses(FOLLOW, RunbookError.NOT_LISTED, "the runner is gone");
    }
    world.go().pass(MINUTE).state("s", StepState.UNKNOWN);
  }

  @Test
  void aScriptIsFollowedWhileItsRunIsPausedAndItsApprovalHasExpired() {
    of(gated(timeout(action("s", SCRIPT), "9h")))
        .reports(SCRIPT, new ExecutionReport.Running(HOUR.multipliedBy(5)))
        .go()
        .approve(World.HANAKO)
        .turn(true)
        .pass(HOUR.multipliedBy(5))
        .state("s", StepState.DONE)
        .hasRan("s");
  }

  @Test
  void aPauseOrAnAbortAfterTheReservationStartsNothing() {
    Execution.Reserved reserved = new Execution.Reserved("r");
    script()
        .hangs(RESERVE)
        .go()
        .turn(true)
        .endsWith(RESERVE, reserved)
        .hasRan()
        .turn(false)
        .hasRan("s")
        .ended(RunState.DONE);
    World aborted =
        script()
            .hangs(RESERVE)
            .go()
            .abort("", true)
            .endsWith(RESERVE, reserved)
            .ended(RunState.ABORTED);
    assertThat(activities(aborted)).containsExactly(RESERVE, RELEASE);
  }

  @Test
  void anAbortStopsTheScriptBeforeItsUndoAlsoAfterALostWorker() {
    World world =
        script()
            .hangs(FOLLOW)
            .hangs(FOLLOW)
            .go()
            .abort("", true)
            .ends(
                FOLLOW,
                failure(RunbookError.OUTCOME_UNKNOWN, "no answer").with("lost", true).result())
            .hasRan("s");
    assertThat(last(world, FOLLOW).stage()).isEqualTo(Execution.Stage.STOPPING);
    world.endsWith(FOLLOW, STOPPED).hasRan("s", "s/undo/back").ended(RunState.ABORTED);
  }

  @Test
  void anUnconfirmedStopIsSaidAndHoldsTheUndo() {
    World world =
        unreachable(script().reports(SCRIPT, RUNNING), 3)
            .go()
            .abort("", true)
            .pass(MINUTE)
            .hasRan("s")
            .heldAt("s", "done", "skip", "abort");
    assertThat(world.view().progress().wrong()).contains("it may still be running");
  }

  @Test
  void theResultWarnsOfAScriptOnlyIfTheLastStopFailsToo() {
    World stopped =
        unreachable(script().reports(SCRIPT, RUNNING), 3)
            .go()
            .abort("", false)
            .pass(MINUTE)
            .ended(RunState.ABORTED);
    assertThat(Json.write(stopped.view())).doesNotContain("may still be running");

    World running =
        unreachable(script().reports(SCRIPT, RUNNING), 3)
            .fails(RELEASE, RunbookError.TARGET_UNSENT)
            .go()
            .abort("", false)
            .pass(MINUTE);
    assertThat(running.finish().message().english())
        .startsWith("Needs attention: The step \"s n1\" may still be running.");
    assertThat(activities(running)).containsOnlyOnce(ActivityNames.PAGE);
  }

  @Test
  void aThrottledStopIsNotGivenUp() {
    World world = script().reports(SCRIPT, RUNNING);
    for (int i = 0; i < 5; i++) {
      world.throttled(FOLLOW, SECOND);
    }
    world.reports(SCRIPT, STOPPED).go().abort("", true).pass(MINUTE).hasRan("s", "s/undo/back");
  }

  @Test
  void theJobOfALostReservationIsRemovedUnlessItIsUsed() {
    String cleanUp = ActionPhase.CLEAN_UP.activityOf(SCRIPT);
    World aborted = script().loses(RESERVE).go().abort("", false).ended(RunState.ABORTED);
    assertThat(aborted.lastCall(cleanUp)).isEqualTo(aborted.lastCall(RESERVE));
    assertThat(activities(of(action("r", "look")).hangs("look/reserve").go().abort("", true)))
        .endsWith(ActionPhase.CLEAN_UP.activityOf("look"));

    assertThat(activities(script().loses(RESERVE).go().pass(MINUTE).ended(RunState.DONE)))
        .doesNotContain(cleanUp);
    assertThat(
            activities(
                script()
                    .refuses(RESERVE, RunbookError.NOT_LISTED, "no such runner")
                    .go()
                    .abort("", false)))
        .doesNotContain(cleanUp);
  }

  @Test
  void aTimeoutStopsTheScriptButKeepsTheResultOfOneThatHadEnded() {
    World world =
        script()
            .reports(SCRIPT, RUNNING)
            .reports(SCRIPT, STOPPED)
            .go()
            .pass(Duration.ofMinutes(20));
    assertThat(last(world, FOLLOW).stage()).isEqualTo(Execution.Stage.STOPPING);
    assertThat(world.view().open().held().getFirst().code()).isEqualTo(RunbookError.STEP_LATE.id());
    script().reports(SCRIPT, RUNNING).go().pass(HOUR).ended(RunState.DONE);
  }

  @Test
  void aGroupsTimeoutStopsTheScriptAndItsRetryRunsItToTheEnd() {
    World world =
        of(within(group("g", action("s", SCRIPT)), "1m", OnTimeout.HOLD))
            .reports(SCRIPT, RUNNING)
            .reports(SCRIPT, STOPPED)
            .go()
            .pass(MINUTE)
            .retry("g")
            .hasRan("s", "s")
            .ended(RunState.DONE);
    assertThat(last(world, FOLLOW).stage()).isEqualTo(Execution.Stage.OPEN);
  }

  @Test
  void anAbortWaitsForWorkThatIgnoresItAndAsksOnlyAfterItsTimeout() {
    ExecutionReport goesOn = new ExecutionReport.Running(Duration.ofMinutes(13));
    script()
        .reports(SCRIPT, RUNNING)
        .reports(SCRIPT, goesOn)
        .go()
        .abort("", true)
        .pass(MINUTE)
        .hasRan("s")
        .pass(HOUR)
        .hasRan("s", "s/undo/back")
        .ended(RunState.ABORTED);
    script()
        .reports(SCRIPT, RUNNING)
        .reports(SCRIPT, goesOn)
        .reports(SCRIPT, goesOn)
        .reports(SCRIPT, goesOn)
        .go()
        .abort("", true)
        .pass(HOUR)
        .hasRan("s")
        .heldAt("s", "done", "skip", "abort");
  }

  @Test
  void theHandlerIsToldWhatTheRunHasRecorded() {
    World lost = script().loses(SCRIPT).reports(SCRIPT, new ExecutionReport.NeverBegan()).go();
    assertThat(last(lost, FOLLOW).started()).isFalse();
    assertThat(last(lost.pass(MINUTE), FOLLOW).started()).isTrue();
    assertThat(last(lost, RESERVE).previous()).isEmpty();

    Optional<Execution.Reserved> learned =
        Optional.of(new Execution.Reserved("r", Optional.of("https://temporal.example.com/r")));
    World failed =
        script()
            .reports(SCRIPT, new ExecutionReport.Running(SECOND, learned, Optional.empty()))
            .reports(SCRIPT, FAILED)
            .go()
            .pass(MINUTE);
    assertThat(failed.view().steps().getFirst().link()).contains("https://temporal.example.com/r");
    assertThat(last(failed.retry("s"), RESERVE).previous()).isEqualTo(learned);
  }

  @Test
  void aFailedCleanUpFailsNothing() {
    assertThat(
            script().fails(RELEASE, RunbookError.TARGET_UNSENT).go().ended(RunState.DONE).memory())
        .contains("could not be removed");
  }

  @Test
  void afterAResetNothingStartsBesideALivingScript() {
    script()
        .setBack(RESERVE, "reset")
        .fails(RESERVE, RunbookError.SCRIPT_RUNNING)
        .go()
        .pass(MINUTE)
        .retry("s")
        .hasRan()
        .heldAt("s", "done", "retry", "undo", "abort")
        .retry("s")
        .hasRan("s")
        .ended(RunState.DONE);
  }

  @Test
  void aRunThatWasResetAfterItsReservationTakesTheResult() {
    script().setBack(SCRIPT, "reset").go().hasRan("s").ended(RunState.DONE);
  }

  @Test
  void eachPollRunsAnewAndALostReadIsRepeated() {
    World world =
        of(until("u", "has(result.ok)", "0s", "10m", OnTimeout.HOLD))
            .reports("look", result(Map.of()))
            .reports("look", LOST)
            .reports("look", result(Map.of("ok", true)))
            .go()
            .pass(MINUTE)
            .ended(RunState.DONE);
    assertThat(world.made)
        .filteredOn(call -> call.activity().equals("look"))
        .extracting(call -> ((ActionCall) call.input()).execution().orElseThrow().number())
        .hasSize(3)
        .doesNotHaveDuplicates();
  }

  @Test
  void anAbortStopsAReadingScript() {
    World world =
        of(action("r", "look")).hangs("look/follow").go().abort("", true).ended(RunState.ABORTED);
    assertThat(last(world, "look/release").stage()).isEqualTo(Execution.Stage.STOPPING);
  }

  @Test
  void aGateBindsAReadingScriptAndAsksAgainIfItsRunnerHasChanged() {
    World world =
        of(gated(action("r", "look")))
            .refuses("look/reserve", RunbookError.APPROVAL_STALE, "another user")
            .go()
            .approve(World.HANAKO)
            .askedAt("r", 2)
            .approve(World.HANAKO)
            .ended(RunState.DONE);
    assertThat(world.lastCall("look").approval()).isPresent();
    assertThat(world.lastCall("look").approvedFacts()).isPresent();
  }

  @Test
  void thePlaceIsApprovedAlthoughAVariableIsNotKnownYet() {
    World world =
        of(gatedGroup(
                "g", action("c", "cordon"), with(action("s", SCRIPT), "env", "${steps.c.name}")))
            .says("cordon", "name", "x")
            .seesUid(SCRIPT, "approved")
            .go();
    assertThat(activities(world)).contains("script/look");
    assertThat(world.approve(World.HANAKO).lastCall(SCRIPT).approvedFacts().orElseThrow())
        .containsEntry("uid", "approved");
  }

  @Test
  void aCleanUpWaitsForAWorkerThatIsAwayForHours() {
    assertThat(script().go().made)
        .filteredOn(call -> call.activity().equals(RELEASE))
        .singleElement()
        .satisfies(call -> assertThat(call.total()).isGreaterThan(HOUR));
  }

  @Test
  void aDryRunRunsOnlyUngatedReads() {
    World world =
        new World(
                withScripts(
                    action("r", "look"), gatedGroup("g", action("q", "look"), action("s", SCRIPT))),
                Mode.DRY_RUN)
            .go()
            .ended(RunState.DONE);
    assertThat(activities(world)).containsOnlyOnce("look").doesNotContain(RESERVE, SCRIPT);
  }

  @Test
  void aPlaceThatForgetsAStartIsNotBelieved() {
    script()
        .reports(SCRIPT, new ExecutionReport.Running(SECOND))
        .reports(SCRIPT, new ExecutionReport.NeverBegan())
        .go()
        .pass(MINUTE)
        .hasRan("s")
        .state("s", StepState.UNKNOWN);
  }

  @Test
  void aLongScriptDoesNotKeepItsRunFromContinuingAsNew() {
    World world =
        script()
            .hangs(FOLLOW)
            .go()
            .rest()
            .endsWith(FOLLOW, new ExecutionReport.Running(Duration.ZERO))
            .pass(MINUTE);
    assertThat(activities(world)).containsExactly(RESERVE, SCRIPT, FOLLOW);
  }

  @Test
  void aRetryOffersOnlyTheInputsThatAreNotConstant() {
    List<ContractSchema.Input> inputs = ContractSchema.inputsOf(RunScript.Input.class);
    Step.Action step = action("s", SCRIPT);
    for (ContractSchema.Input input : inputs) {
      step = with(step, input.name(), "x");
    }

    assertThat(of(step).reports(SCRIPT, FAILED).go().view().open().held().getFirst().changeable())
        .containsExactlyInAnyOrderElementsOf(
            inputs.stream()
                .filter(input -> !input.constant())
                .map(ContractSchema.Input::name)
                // A file is uploaded when a run starts, so a retry has no other to give.
                .filter(name -> !name.equals(RunScript.FILES))
                // A preview comes only from its own step.
                .filter(name -> !name.equals(RunScript.PREVIEW))
                .toList());
  }
}
