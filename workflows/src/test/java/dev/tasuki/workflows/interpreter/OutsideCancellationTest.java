package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.CancelledRun;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cancellation in Temporal changes nothing until a member has answered. */
final class OutsideCancellationTest {
  private static final String ASKED = HeldStep.CANCELLATION;

  /** The first change was under way, and has ended since. */
  private static World cancelled() {
    return World.of(action("a", "cordon"), action("b", "drain"))
        .hangs("cordon")
        .go()
        .cancelOutside()
        .ends("cordon")
        .pass(Duration.ofDays(1))
        .hasRan("a");
  }

  private static List<Boolean> pauses(World world) {
    return world.made.stream()
        .filter(call -> call.kind() == CallKind.STARTER)
        .map(call -> ((CancelledRun) call.input()).paused())
        .toList();
  }

  @Test
  void itInterruptsNothingPausesTheRunAndAsks() {
    World world = cancelled();

    assertThat(world.cancelled).isEmpty();
    assertThat(world.view().state()).isEqualTo(RunState.HELD);
    assertThat(world.view().open().held().getFirst().wayWords())
        .containsExactly("retry", "undo", "abort");
    assertThat(world.view().progress().notes()).anyMatch(it -> it.contains("tctl@night"));
    assertThat(pauses(world)).containsExactly(true);
    world.refused(world.order(WayOn.SKIP, ASKED, false), RunbookError.NOT_HELD);
    world.refused(
        Copy.of(world.order(WayOn.RETRY, ASKED, false)).with("revision", 2).result(),
        RunbookError.NOT_HELD);
  }

  @Test
  void aMemberLetsItGoOnUndoesItOrLeavesIt() {
    assertThat(
            List.of(
                cancelled().retry(ASKED).hasRan("a", "b").ended(RunState.DONE),
                cancelled().turn(false).hasRan("a", "b").ended(RunState.DONE),
                cancelled().undo(ASKED).hasRan("a", "a/undo").ended(RunState.ABORTED),
                cancelled().abort("", true).hasRan("a", "a/undo").ended(RunState.ABORTED),
                cancelled().abort(ASKED, false).hasRan("a").ended(RunState.ABORTED)))
        .allSatisfy(it -> assertThat(pauses(it)).containsExactly(true, false));
  }

  @Test
  void itsParentStillCancelsIt() {
    cancelled().cancelByParent().hasRan("a", "a/undo").ended(RunState.ABORTED);
  }

  @Test
  void goingOnDoesNotEndAMembersOwnPause() {
    cancelled().turn(true).retry(ASKED).hasRan("a").turn(false).ended(RunState.DONE);
  }

  @Test
  void aDiagnosisJustEnds() {
    new World(SampleRunbooks.of(action("look", "look")), Mode.DIAGNOSE)
        .hangs("look")
        .go()
        .cancelOutside()
        .ended(RunState.ABORTED);
  }
}
