package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleSteps.sealed;

import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How a one-off run goes on after a failed line, or a failed undo. */
final class HeldOneOffTest {
  private static final Step.Action READ = sealed(action("get", "look"), "kubectl get");
  private static final Step.Action WIPE = action("wipe", "wipe");

  private static World oneOff(Step... steps) {
    return World.of(
        new PinnedRunbook(
            SampleSteps.runbook(
                OneOff.ID, new TreeMap<>(), Cover.NONE, gatedGroup(OneOff.GATE, steps)),
            SampleRunbooks.of().actions()));
  }

  private static World afterFailedRead(Step... steps) {
    World world = oneOff(steps).fails("look", RunbookError.TARGET_NOT_FOUND).go();
    return world.send(EscalationTest.typed(world, List.of(steps).contains(WIPE) ? "prod-a" : ""));
  }

  @Test
  void aFailedReadCanBeSkipped() {
    afterFailedRead(action("a", "cordon"), READ, action("b", "cordon"))
        .skip("get")
        .hasRan("a", "b")
        .ended(RunState.DONE);
  }

  @Test
  void theRecordBeforeAnIrreversibleChangeCannotBeSkipped() {
    afterFailedRead(READ, action("a", "cordon"), WIPE).heldAt("get", "retry", "undo", "abort");
  }

  @Test
  void aReadCanBeSkippedIfTheIrreversibleChangeHasItsOwnRecord() {
    afterFailedRead(READ, sealed(action("before", "look"), "Before"), WIPE)
        .skip("get")
        .hasRan("wipe")
        .ended(RunState.DONE);
  }

  @Test
  void anUndoThatMeetsAnEditIsHeldAtOnceAndTheOthersRunOnce() {
    oneOff(action("a", "cordon"), action("b", "cordon"), READ)
        .fails("look", RunbookError.TARGET_NOT_FOUND)
        .fails("uncordon", RunbookError.TARGET_CONFLICT)
        .go()
        .approve(World.HANAKO)
        .undo("get")
        .hasRan("a", "b", "b/undo", "a/undo")
        .heldAt("b/undo", "retry", "done", "abort")
        .retry("b/undo")
        .hasRan("a", "b", "b/undo", "a/undo", "b/undo")
        .ended(RunState.FAILED);
  }
}
