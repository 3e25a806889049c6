package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.timeout;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.ScriptedCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a handler or its target refuses was not done, and its inputs can be fixed. */
final class RefusalTest {
  private static SortedMap<String, Object> fields(String name, Object value) {
    return new TreeMap<>(Map.of(name, value));
  }

  @ParameterizedTest
  @CsvSource({
    "TARGET_DENIED, the API server answered 403",
    "TARGET_INVALID, the node is not cordoned",
    "TARGET_INVALID, an admission webhook denied the request",
    "TARGET_NOT_FOUND, there is no such node"
  })
  void whatWasRefusedIsNoChangeAndIsNotTakenBack(RunbookError error, String why) {
    World world =
        World.of(action("a", "cordon"), action("b", "cordon"))
            .says("cordon", "changed", true)
            .refuses("cordon", error, why)
            .go();
    assertThat(world.view().changes()).extracting(RunChange::path).containsExactly("a");
    world.abort("", true).hasRan("a", "b", "a/undo").ended(RunState.ABORTED);
  }

  @Test
  void whatWasLostBeforeARefusalMayStillHaveHappened() {
    World world =
        World.of(action("t", "tokened"))
            .loses("tokened")
            .refuses("tokened", RunbookError.TARGET_DENIED, "no")
            .go()
            .pass(Duration.ofMinutes(1));
    assertThat(world.view().open().held().getFirst().unknown()).isTrue();
    assertThat(world.view().changes())
        .singleElement()
        .satisfies(change -> assertThat(change.certain()).isFalse());
  }

  @Test
  void aRunThatAnOlderBuildBeganTakesBackWhatWasRefused() {
    World.of(action("a", "cordon"))
        .refuses("cordon", RunbookError.TARGET_DENIED, "no")
        .goBy(1)
        .abort("", true)
        .hasRan("a", "a/undo");
  }

  @Test
  void anInputThatKeepsTheQuestionFromBeingAskedCanBeFixed() {
    World world =
        World.of(gated(action("drain", "drain")))
            .refuses("drain/look", RunbookError.TARGET_INVALID, "it needs \"force: true\"")
            .go()
            .heldAt("drain", "retry", "undo", "abort");
    world.send(world.order(WayOn.RETRY, "drain", fields("force", true), "")).askedAt("drain", 1);
    assertThat(world.view().open().approvals().getFirst().steps().getFirst().input())
        .containsEntry("force", true);
    world.approve(World.TARO).hasRan("drain").ended(RunState.DONE);
  }

  @Test
  void insideAGroupTheStepIsHeldThatKeepsTheQuestionFromBeingAsked() {
    World world =
        World.of(gatedGroup("act", action("a", "cordon"), action("drain", "drain")))
            .refuses("drain/look", RunbookError.TARGET_INVALID, "it needs \"force: true\"")
            .go()
            .heldAt("drain", "retry", "undo", "abort");
    world.send(world.order(WayOn.RETRY, "drain", fields("force", true), "")).askedAt("act", 1);
    world.approve(World.TARO).hasRan("a", "drain").ended(RunState.DONE);
    assertThat(world.lastCall("drain").input()).containsEntry("force", true);
  }

  @Test
  void aStepThatKeepsAQuestionFromBeingAskedIsTriedAgainAsItIsOrGivenUp() {
    World world =
        World.of(gatedGroup("act", action("a", "cordon"), action("drain", "drain")))
            .refuses("drain/look", RunbookError.TARGET_DENIED, "no")
            .refuses("drain/look", RunbookError.TARGET_DENIED, "no")
            .go()
            .retry("drain")
            .heldAt("drain", "retry", "undo", "abort");
    world.abort("drain", true).hasRan().ended(RunState.ABORTED);
  }

  @Test
  void whoChangesAnInputIsToldWhichStepsKeepIt() {
    World world =
        World.of(
                with(action("a", "cordon"), "node", "${target.name}"),
                with(action("b", "cordon"), "node", "${target.name}"),
                with(action("c", "cordon"), "node", "n7"))
            .refuses("cordon", RunbookError.TARGET_NOT_FOUND, "no such node")
            .hangs("cordon")
            .go();
    world.send(world.order(WayOn.RETRY, "a", fields("node", "n2"), ""));
    assertThat(world.view().progress().notes())
        .contains("node is changed for a alone; these steps keep what the runbook gives them: b");
  }

  @Test
  void aLateStepSaysHowFarItWas() {
    SortedMap<String, Object> hint = new TreeMap<>();
    hint.put("line", "1 of 2 pods are gone; shop/db-0 waits for budget db");
    CallFailure cutOff =
        failure(RunbookError.OUTCOME_UNKNOWN, "no answer came in time")
            .with("lost", true)
            .with("hint", Optional.of(hint))
            .result();
    World world = World.of(timeout(action("drain", "drain"), "1m")).hangs("drain").go();
    world.pass(Duration.ofMinutes(1)).ends("drain", cutOff).pass(Duration.ofMinutes(1));
    assertThat(world.view().open().held().getFirst().why())
        .contains("shop/db-0 waits for budget db");
  }
}
