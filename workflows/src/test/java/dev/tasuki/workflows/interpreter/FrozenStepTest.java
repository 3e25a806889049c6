package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.pause.Frozen;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FrozenStepTest {
  private static final Instant END = Instant.parse("2026-11-24T09:00:00Z");
  private static final Step.Action A = action("a", "cordon");

  private static Standstill frozen(boolean midway, String... approvers) {
    return new Standstill(
        Standstill.Kind.FREEZE,
        0,
        midway,
        Optional.of(new Frozen("year-end", Optional.of(END), List.of(approvers))));
  }

  @Test
  void aFrozenChangeIsHeldAndGoesOnByItselfWhenTheFreezeEnds() {
    World world = World.of(A).switchedOff("cordon", frozen(false)).go();
    world.heldAt("a", "retry", "skip", "undo", "abort");
    assertThat(world.view().state()).isEqualTo(RunState.HELD);
    world.pass(Duration.ofHours(47)).hasRan("a");
    world.pass(Duration.ofHours(2)).hasRan("a", "a").ended(RunState.DONE);
  }

  @Test
  void whatAFreezeEndsInIsAskedAnewWhereItsApprovalBecameTooOld() {
    World world = World.of(gated(action("b", "drain"))).go();
    world.switchedOff("drain", frozen(false)).approve(World.HANAKO);
    world.pass(Duration.ofDays(2)).askedAt("b", 2).hasRan("b");
  }

  @Test
  void aFreezesOwnApproverLetsAStepPassAndTheHandlerGetsTheWord() {
    World world = World.of(A).switchedOff("cordon", frozen(false, "@sre")).go();
    world.heldAt("a", "retry", "skip", "pass", "undo", "abort");
    world.pass("a").hasRan("a", "a").ended(RunState.DONE);
    assertThat(world.lastCall("cordon").pass().orElseThrow().body().person())
        .isEqualTo(World.HANAKO);
    assertThat(world.view().progress().notes()).anyMatch(note -> note.contains("pass a freeze"));
  }

  @Test
  void nobodyElseLetsItPassNorDoesWhoAskedForTheRun() {
    World world = World.of(A).switchedOff("cordon", frozen(false, "@sre")).go();
    CommandRecord order = world.order(WayOn.PASS, "a", false);
    world.refused(by(order, World.STRANGER), RunbookError.NOT_APPROVER);
    world.refused(by(order, World.REQUESTER), RunbookError.REQUESTER_EXCLUDED);
    World open = World.of(A).switchedOff("cordon", frozen(false)).go();
    open.refused(open.order(WayOn.PASS, "a", false), RunbookError.NOT_HELD);
  }

  private static CommandRecord by(CommandRecord order, Person person) {
    return Copy.of(order).with("person", person).result();
  }

  @Test
  void aFreezeThatBeganInTheMiddleIsWaitedForAndTheRestFollows() {
    World world = World.of(action("b", "cordon")).switchedOff("cordon", frozen(true)).go();
    world.pass(Duration.ofDays(3)).hasRan("b", "b").ended(RunState.DONE);
    assertThat(world.lastCall("cordon").attempt()).isEqualTo(2);
  }

  @Test
  void aFrozenStepMayBeSkippedOrTriedAgainAndNothingComesOfTheEndLater() {
    World world =
        World.of(A, gated(action("b", "drain"))).switchedOff("cordon", frozen(false)).go();
    world.skip("a").pass(Duration.ofMinutes(5)).hasRan("a").askedAt("b", 1);
    World again = World.of(A).switchedOff("cordon", frozen(false)).go();
    again.retry("a").hasRan("a", "a").ended(RunState.DONE);
  }
}
