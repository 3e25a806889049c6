package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.lastly;
import static dev.tasuki.workflows.interpreter.SampleSteps.onPremise;
import static dev.tasuki.workflows.interpreter.SampleSteps.together;
import static dev.tasuki.workflows.interpreter.SampleSteps.withGuard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A held run says when its fault is gone, and can be closed without undoing anything. */
final class FaultGoneTest {
  private static final Duration FIRST = Duration.ofMinutes(3);
  private static final Duration SECOND = Duration.ofMinutes(6);
  private static final String GONE = "The fault that this run was started for is gone";

  /** The premise is read by the action {@code look}. */
  private static World world(Step... steps) {
    return World.of(onPremise(withGuard(SampleRunbooks.of(steps), "ill"), "ill"));
  }

  private static World heldAfterADisruption(int rules) {
    return world(
            group(
                "act",
                lastly(action("tidy", "cordon")),
                action("cordon", "cordon"),
                action("drain", "drain"),
                action("replace", "replace")))
        .says("look", "ok", true)
        .says("look", "ok", true)
        .fails("replace", RunbookError.TARGET_DENIED)
        .goBy(rules);
  }

  private static World heldAfterADisruption() {
    return heldAfterADisruption(RuleChange.LATEST);
  }

  private static World faultRemoved() {
    return heldAfterADisruption()
        .says("look", "ok", true)
        .pass(FIRST)
        .says("look", "ok", false)
        .pass(SECOND);
  }

  private static HeldStep hold(World world) {
    return world.view().open().held().getFirst();
  }

  private static long readings(World world) {
    return world.made.stream().filter(call -> call.activity().equals("look")).count();
  }

  @Test
  void aFaultThatSomebodyElseHasRemovedIsSaidToBeGone() {
    World world = faultRemoved();
    assertThat(world.view().progress().wrong())
        .contains(GONE, "the fleet is too small", "tasuki close " + World.ID, "it said so");
    assertThat(hold(world).wayWords()).startsWith("close");
    assertThat(world.view().state()).isEqualTo(RunState.HELD);
  }

  @Test
  void closingUndoesNothingAndRunsWhatComesFinally() {
    World world = faultRemoved();
    world
        .send(world.order(WayOn.CLOSE, "replace", false))
        .hasRan("cordon", "drain", "replace", "tidy")
        .ended(RunState.ABORTED);
    assertThat(world.finish().message().english()).contains("nothing was undone");
  }

  @Test
  void whileTheFaultIsThereNothingThatUsersSeeChanges() {
    World world = heldAfterADisruption();
    RunView before = world.view();
    world.says("look", "ok", true).pass(FIRST);
    assertThat(readings(world)).isEqualTo(3);
    assertThat(world.view()).isEqualTo(before);
  }

  @Test
  void aPremiseThatTheRunMayHaveMadeUntrueIsNotCalledAFaultThatIsGone() {
    World world = heldAfterADisruption().says("look", "ok", false).pass(FIRST);
    assertThat(hold(world).why())
        .contains("the changes of this run may be the reason")
        .doesNotContain(GONE);
    assertThat(hold(world).wayWords()).doesNotContain("close");
  }

  @Test
  void anObjectThatHasVanishedIsNotEither() {
    World world = heldAfterADisruption().says("look", "ok", true).pass(FIRST);
    world.fails("look", RunbookError.TARGET_NOT_FOUND).pass(SECOND);
    assertThat(hold(world).why()).contains("no longer holds").doesNotContain(GONE);
  }

  @Test
  void aFaultThatComesBackOrCannotBeReadIsNoLongerSaidToBeGone() {
    Duration third = Duration.ofMinutes(12);
    assertThat(hold(faultRemoved().says("look", "ok", true).pass(third)).why())
        .doesNotContain("close");
    assertThat(hold(faultRemoved().fails("look", RunbookError.TARGET_DENIED).pass(third)).why())
        .doesNotContain("close");
  }

  @Test
  void beforeAnyDisruptionTheRunSaysItTooAndUndoesNothingByItself() {
    World world =
        world(action("cordon", "cordon"), action("again", "cordon"))
            .says("look", "ok", true)
            .says("cordon", "changed", true)
            .fails("cordon", RunbookError.TARGET_DENIED)
            .says("look", "ok", true)
            .go();
    world.says("look", "ok", false).pass(FIRST).hasRan("cordon", "again");
    assertThat(hold(world).why()).contains(GONE);
  }

  @Test
  void theReadingsBackOffToOneAnHour() {
    World world = heldAfterADisruption();
    for (int i = 0; i < 27; i++) {
      world.says("look", "ok", true);
    }
    assertThat(readings(world.pass(Duration.ofDays(1)))).isEqualTo(2 + 27);
  }

  @Test
  void aRunThatGoesOnStopsReading() {
    World world =
        world(action("drain", "drain"), action("replace", "replace"), SampleSteps.pause("1d"))
            .says("look", "ok", true)
            .fails("replace", RunbookError.TARGET_DENIED)
            .go();
    assertThat(readings(world.retry("replace").pass(Duration.ofHours(5)))).isOne();
  }

  @Test
  void aRunIsNotClosedWhileAnOutcomeIsUnknown() {
    World world =
        world(action("drain", "drain"), action("once", "mail"))
            .says("look", "ok", true)
            .loses("mail")
            .go();
    world.says("look", "ok", false).pass(Duration.ofMinutes(8));
    String refusal = "cannot be closed while the outcome of \"once\" is unknown";
    assertThat(hold(world).why()).contains(refusal).doesNotContain("tasuki close", GONE);
    assertThat(world.refusal(world.order(WayOn.CLOSE, "once", false))).contains(refusal);
  }

  @Test
  void norWhileAnotherChangeIsUnderWay() {
    World world =
        World.of(together("both", action("drain", "drain"), action("replace", "replace")))
            .hangs("drain")
            .fails("replace", RunbookError.TARGET_DENIED)
            .go();
    assertThat(world.refusal(world.order(WayOn.CLOSE, "replace", false)))
        .contains("\"drain\" is under way");
    world.ends("drain").send(world.order(WayOn.CLOSE, "replace", false)).ended(RunState.ABORTED);
  }

  @Test
  void aRunUnderOlderRulesReadsNothingAndCanStillBeClosed() {
    World world = heldAfterADisruption(7).pass(Duration.ofDays(1));
    assertThat(readings(world)).isEqualTo(2);
    world.send(world.order(WayOn.CLOSE, "replace", false)).ended(RunState.ABORTED);
  }
}
