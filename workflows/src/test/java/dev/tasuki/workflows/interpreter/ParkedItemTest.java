package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleSteps.each;
import static dev.tasuki.workflows.interpreter.SampleSteps.together;

import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.values.error.RunbookError;
import org.junit.jupiter.api.Test;

/**
 * A held item of a loop leaves its turn to the next, and changes nothing until it has one again.
 */
final class ParkedItemTest {
  private static final Step CORDON = with(action("cordon", "cordon"), "node", "${node}");

  @Test
  void aRetryWaitsForTheItemThatHasTakenItsTurn() {
    World world =
        World.of(each("nodes", "['a', 'b']", 1, 2, CORDON))
            .refuses("cordon", RunbookError.TARGET_DENIED, "not now")
            .hangs("cordon")
            .go();

    waitsForTheSecondItem(world.retry("nodes.0/cordon"));
  }

  private static World withOneBranchHeld() {
    return World.of(
            each("nodes", "['a', 'b']", 1, 2, together("both", CORDON, action("x", "look"))))
        .fails("look", RunbookError.TARGET_DENIED);
  }

  private static void waitsForTheSecondItem(World world) {
    world.hasRan("nodes.0/cordon", "nodes.1/cordon");
    world.ends("cordon").hasRan("nodes.0/cordon", "nodes.1/cordon", "nodes.0/cordon");
  }

  @Test
  void aRetryAlsoWaitsWhileAnotherBranchOfItsItemIsHeld() {
    World world = withOneBranchHeld().refuses("cordon", RunbookError.TARGET_DENIED, "not now");

    waitsForTheSecondItem(world.hangs("cordon").go().retry("nodes.0/cordon"));
  }

  @Test
  void aChangeThatAPauseHasStoppedMidwayWaitsIfItsItemHasLostItsTurn() {
    World world = withOneBranchHeld().switchedOff("cordon", new Standstill(7, true));

    waitsForTheSecondItem(world.hangs("cordon").go().lifted());
  }
}
