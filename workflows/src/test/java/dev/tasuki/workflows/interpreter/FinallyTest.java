package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.finish;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleSteps.each;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.lastly;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.values.error.RunbookError;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FinallyTest {
  private static final Step.Action A = action("a", "cordon");
  private static final Step.Action BROKEN = onFailure(action("broken", "tokened"), OnFailure.UNDO);
  private static final Step.Action TIDY = action("tidy", "unmail");

  @Test
  void itRunsWhenTheGroupIsLeft() {
    World.of(group("all", lastly(TIDY), A), action("b", "drain"))
        .go()
        .hasRan("a", "tidy", "b")
        .ended(RunState.DONE);
  }

  @Test
  void itRunsInItsOrderWhenTheRunUnwinds() {
    World.of(action("first", "cordon"), group("all", lastly(TIDY), A, BROKEN))
        .fails("tokened", RunbookError.TARGET_DENIED)
        .go()
        .hasRan("first", "a", "broken", "a/undo", "tidy", "first/undo")
        .ended(RunState.FAILED);
  }

  @Test
  void aGroupThatWasLeftHasNothingMoreToTidy() {
    World.of(group("all", lastly(TIDY), A), BROKEN)
        .fails("tokened", RunbookError.TARGET_DENIED)
        .go()
        .hasRan("a", "tidy", "broken", "a/undo")
        .ended(RunState.FAILED);
  }

  @Test
  void aFinishInsideRunsItAndUndoesNothing() {
    World.of(group("all", lastly(TIDY), A, finish(FinishOutcome.DONE)))
        .go()
        .hasRan("a", "tidy")
        .ended(RunState.DONE);
  }

  @Test
  void eachItemHasItsOwn() {
    World.of(each("each", "['n1', 'n2']", group("all", lastly(TIDY), A)))
        .go()
        .hasRan("each.0/a", "each.0/tidy", "each.1/a", "each.1/tidy")
        .ended(RunState.DONE);
  }

  @Test
  void oneThatFailsIsAFailedRollbackForWhichTheRunIsHeldAtItsEnd() {
    World world =
        World.of(group("all", lastly(TIDY), A), action("b", "drain"))
            .fails("unmail", RunbookError.TARGET_DENIED)
            .go()
            .hasRan("a", "tidy", "b")
            .heldAt("tidy", "retry", "done", "abort");
    world.happened("tidy").ended(RunState.DONE);
    assertThat(world.view().progress().now()).contains("Every step is done");
  }

  @Test
  void oneThatFailsWhileUnwindingDoesNotStopTheUnwinding() {
    World.of(A, group("all", lastly(TIDY), BROKEN))
        .fails("tokened", RunbookError.TARGET_DENIED)
        .fails("unmail", RunbookError.TARGET_DENIED)
        .go()
        .hasRan("a", "broken", "tidy", "a/undo")
        .heldAt("tidy", "retry", "done", "abort")
        .retry("tidy")
        .hasRan("a", "broken", "tidy", "a/undo", "tidy")
        .ended(RunState.FAILED);
  }

  @Test
  void anAbortThatLeavesThingsDoesNotRunIt() {
    World.of(group("all", lastly(TIDY), A))
        .fails("cordon", RunbookError.TARGET_DENIED)
        .go()
        .abort("a", false)
        .hasRan("a")
        .ended(RunState.ABORTED);
  }

  @Test
  void theChangeThatItEndsSaysWhetherThatWasDone() {
    Step.Group all =
        group(
            "all",
            lastly(action("lift", "cordon")),
            A,
            action("again", "cordon"),
            action("b", "drain"));
    assertThat(World.of(all).go().view().changes())
        .extracting(change -> change.cleanUp().map(CleanUp::done))
        .containsExactly(Optional.of(true), Optional.empty(), Optional.empty());

    World left = World.of(all).fails("drain", RunbookError.TARGET_DENIED).go().abort("b", false);
    assertThat(left.view().changes().getFirst().cleanUp().map(CleanUp::done)).contains(false);
  }

  @Test
  void aDiagnosisHasNothingToTidy() {
    new World(
            SampleRunbooks.of(group("all", lastly(TIDY), action("seen", "look"), A)), Mode.DIAGNOSE)
        .go()
        .hasRan()
        .ended(RunState.DONE);
  }

  @Test
  void thatOfTheRunbookIsAmongTheStepsExceptInRunsOfOlderRules() {
    PinnedRunbook plain = SampleRunbooks.of(A);
    RunbookDefinition tidying = Copy.of(plain.definition()).with("cover", lastly(TIDY)).result();
    PinnedRunbook runbook =
        new PinnedRunbook(tidying, plain.guards(), plain.runbooks(), plain.actions());

    assertThat(World.of(runbook).go().view().steps())
        .extracting(StepView::path)
        .containsExactly("a", "tidy");
    assertThat(World.of(runbook).goBy(7).view().steps())
        .extracting(StepView::path)
        .containsExactly("a");
  }
}
