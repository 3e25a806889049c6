package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.check;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.group;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.until;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.within;
import static dev.tasuki.workflows.interpreter.SampleSteps.block;
import static dev.tasuki.workflows.interpreter.SampleSteps.choose;
import static dev.tasuki.workflows.interpreter.SampleSteps.keeping;
import static dev.tasuki.workflows.interpreter.SampleSteps.pause;
import static dev.tasuki.workflows.interpreter.SampleSteps.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sets, waits, choices, blocks, and what is kept of an answer. */
final class ThinkingTest {
  @Test
  void whatIsNamedKeepsItsKindAndIsReadLater() {
    World world =
        World.of(
                set("limit", "duration('90m')"),
                set("twice", "[vars.limit, vars.limit + vars.limit]"),
                check("sane", "vars.twice[1] == duration('3h')", OnFailure.UNDO),
                with(action("a", "cordon"), "node", "${vars.limit}"))
            .go()
            .ended(RunState.DONE);
    assertThat(world.lastCall("cordon").input()).containsEntry("node", "PT1H30M");
  }

  @Test
  void aWaitIsATimerThatPeopleCanRead() {
    World world = World.of(pause("7d"), action("a", "cordon")).go();
    world.hasRan().state("pause", StepState.WAITING);
    assertThat(world.started.getFirst().summary()).contains("waits until 2026-11-29T09:00:00Z");
    world.pass(Duration.ofDays(7)).hasRan("a").ended(RunState.DONE);
  }

  @Test
  void aWaitForAMomentThatHasPassedIsOver() {
    World.of(pause("${run.started}"), action("a", "cordon")).go().ended(RunState.DONE);
  }

  @Test
  void aWaitBeyondFourHundredDaysIsHeld() {
    World.of(pause("401d")).go().heldAt("pause", "retry", "undo", "abort");
  }

  @Test
  void aWaitInAGroupThatRanLateGoesOnToTheSameMoment() {
    World world = World.of(within(group("all", pause("1h")), "40m", OnTimeout.HOLD)).go();
    world.pass(Duration.ofMinutes(50)).heldAt("all", "retry", "undo", "abort");
    world.retry("all").pass(Duration.ofMinutes(10)).ended(RunState.DONE);
  }

  @Test
  void theTimeOfAWaitDoesNotCountForMaxDuration() {
    World.of(SampleRunbooks.of(Duration.ofHours(2), pause("3d"), action("a", "cordon")))
        .go()
        .pass(Duration.ofDays(3))
        .hasRan("a")
        .ended(RunState.DONE);
  }

  @Test
  void theFirstCaseThatHoldsIsTaken() {
    World.of(
            choose("pick", "1 < 2", action("a", "cordon"), action("b", "cordon")),
            choose("again", "1 > 2", action("c", "cordon"), action("d", "cordon")))
        .go()
        .hasRan("a", "d")
        .state("b", StepState.NOT_RUN)
        .ended(RunState.DONE);
  }

  @Test
  void aBlockSeesOnlyItsParametersAndGivesItsOutputs() {
    World world =
        World.of(
                set("node", "'n7'"),
                block(
                    "prepare",
                    "${vars.node}",
                    "params.node + '!'",
                    with(action("cordon", "cordon"), "node", "${params.node}")),
                with(action("after", "drain"), "node", "${steps.prepare.what}"))
            .go()
            .hasRan("prepare/cordon", "after")
            .ended(RunState.DONE);
    assertThat(world.made.getFirst().input()).isNotNull();
    assertThat(world.lastCall("cordon").input()).containsEntry("node", "n7");
    assertThat(world.lastCall("drain").input()).containsEntry("node", "n7!");
  }

  @Test
  void aGateKnowsWhatABlockInsideWillDo() {
    World world =
        World.of(
                gatedGroup(
                    "act",
                    block(
                        "prepare",
                        "n9",
                        "params.node",
                        with(action("cordon", "cordon"), "node", "${params.node}"))))
            .go()
            .askedAt("act", 1);
    assertThat(world.view().open().approvals().getFirst().steps().getFirst().input())
        .containsEntry("node", "n9");
    world.approve(World.HANAKO).hasRan("prepare/cordon").ended(RunState.DONE);
  }

  @Test
  void onlyWhatIsKeptIsTheOutput() {
    World world =
        World.of(
                keeping(action("seen", "look"), "first", "result.nodes[0]"),
                with(action("a", "cordon"), "node", "${steps.seen.first}"))
            .says("look", "nodes", List.of("n4", "n5"))
            .go()
            .ended(RunState.DONE);
    assertThat(world.lastCall("cordon").input()).containsEntry("node", "n4");
    assertThat(world.memory()).doesNotContain("n5");
  }

  @Test
  void whatIsKeptIsTheResultOfUntil() {
    World.of(
            keeping(
                until("ready", "result.count == 2", "0s", "5m", OnTimeout.HOLD),
                "count",
                "size(result.nodes)"))
        .says("look", "nodes", List.of("n4"))
        .says("look", "nodes", List.of("n4", "n5"))
        .go()
        .pass(Duration.ofSeconds(20))
        .ended(RunState.DONE);
  }
}
