package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.check;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.finish;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.expressions;
import static dev.tasuki.workflows.interpreter.SampleSteps.runs;
import static dev.tasuki.workflows.interpreter.SampleSteps.together;
import static dev.tasuki.workflows.interpreter.SampleSteps.withChild;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ChildTest {
  private static final RunbookDefinition CHILD =
      SampleSteps.runbook("child", expressions("count", "3"), Cover.NONE, action("x", "look"));

  private static World world(Step... steps) {
    return World.of(withChild(SampleRunbooks.of(steps), CHILD));
  }

  private static SortedMap<String, Object> count(Object value) {
    return new TreeMap<>(Map.of("count", value));
  }

  @Test
  void noChildBeginsBesideAnUnknownOutcome() {
    World world =
        world(
                together(
                    "both",
                    action("lost", "tokened"),
                    group(
                        "later",
                        action("read", "look"),
                        runs("sub", "child", Optional.empty(), true))))
            .loses("tokened")
            .hangs("look")
            .go()
            .ends("look");
    assertThat(world.children).isEmpty();

    assertThat(world.pass(Duration.ofMinutes(10)).children).hasSize(1);
  }

  @Test
  void itsOutputsAndOutcomeAreRead() {
    World world =
        world(
                runs("sub", "child", Optional.empty(), true),
                check(
                    "sane", "steps.sub.count == 3 && steps.sub.outcome == 'done'", OnFailure.UNDO))
            .go();
    RunOrder.StartChild child = world.children.getFirst();
    assertThat(child.start().workflowId()).isEqualTo(World.ID + ":sub");
    assertThat(child.start().requester()).isEqualTo(World.REQUESTER);
    assertThat(child.start().mode()).isEqualTo(Mode.EXECUTE);
    assertThat(child.start().bundle())
        .contains(World.BUNDLE)
        .isEqualTo(world.view().start().bundle());
    assertThat(child.start().definitionDigest()).isEqualTo(child.runbook().digest());
    world.childEnds(RunState.DONE, count(3)).ended(RunState.DONE);
  }

  @Test
  void theIdOfAChildFitsTemporalsDatabaseExceptInOlderRuns() {
    Step step = runs("sub".repeat(80), "child", Optional.empty(), true);
    assertThat(world(step).go().children.getFirst().start().workflowId())
        .startsWith(World.ID + ":")
        .hasSizeLessThanOrEqualTo(255);
    assertThat(world(step).goBy(6).children.getFirst().start().workflowId())
        .isEqualTo(World.ID + ":" + "sub".repeat(80));
  }

  @Test
  void aChildThatFailedFailsTheStepAndARetryRunsItAnew() {
    World world = world(runs("sub", "child", Optional.empty(), true)).go();
    world.childEnds(RunState.REFUSED, new TreeMap<>()).heldAt("sub", "retry", "undo", "abort");
    assertThat(world.view().open().held().getFirst().code())
        .isEqualTo(RunbookError.CHILD_FAILED.id());
    world.retry("sub");
    assertThat(world.children.getLast().start().workflowId()).isEqualTo(World.ID + ":sub.2");
    world.childEnds(RunState.NO_ACTION, new TreeMap<>()).ended(RunState.DONE);
  }

  @Test
  void oneThatIsChosenOnTheWayIsProposedAndHeldOlderRuns() {
    Step chosen = runs("sub", "${'other'}", Optional.of(ChildMode.DIAGNOSE), true);
    World now = world(chosen).go().ended(RunState.DONE);
    assertThat(now.view().results().proposals()).hasSize(1);
    World older = world(chosen).goBy(2);
    assertThat(older.view().state()).isEqualTo(RunState.HELD);
    assertThat(older.view().results().proposals()).isEmpty();
  }

  @Test
  void itGoesNoFurtherThanItsCaller() {
    World world =
        new World(
                withChild(SampleRunbooks.of(runs("sub", "child", Optional.empty(), true)), CHILD),
                Mode.DIAGNOSE)
            .go();
    assertThat(world.children.getFirst().start().mode()).isEqualTo(Mode.DIAGNOSE);
    World less = world(runs("sub", "child", Optional.of(ChildMode.DIAGNOSE), true)).go();
    assertThat(less.children.getFirst().start().mode()).isEqualTo(Mode.DIAGNOSE);
  }

  @Test
  void whatADiagnosisGivesMayBeAbsent() {
    world(
            runs("sub", "child", Optional.of(ChildMode.PROPOSE), true),
            check(
                "sane",
                "steps.sub.count.orValue(0) == 0 && steps.sub.outcome == 'proposed'",
                OnFailure.UNDO))
        .go()
        .ended(RunState.DONE);
  }

  @Test
  void oneThatIsOnlyProposedIsShownWithItsCommand() {
    World world = world(runs("sub", "child", Optional.of(ChildMode.PROPOSE), true)).go();
    world.ended(RunState.DONE);
    assertThat(world.children).isEmpty();
    assertThat(world.view().results().proposals())
        .extracting(RunProposal::command)
        .containsExactly("./tasuki start child --target prod-a --mode execute");
  }

  @Test
  void oneThatIsNotAwaitedGivesItsId() {
    World world =
        world(
                runs("sub", "child", Optional.empty(), false),
                check("sane", "steps.sub.runId.endsWith(':sub')", OnFailure.UNDO))
            .go();
    assertThat(world.children.getFirst().await()).isFalse();
    world.childEnds(RunState.RUNNING, new TreeMap<>()).ended(RunState.DONE);
  }

  @Test
  void anAbortReachesIt() {
    World world = world(runs("sub", "child", Optional.empty(), true)).go().abort("", true);
    assertThat(world.cancelled).containsExactly(world.children.getFirst().id());
    world.childEnds(RunState.ABORTED, new TreeMap<>()).ended(RunState.ABORTED);
  }

  @Test
  void anAbortThatLeavesThingsLetsItLeaveThemToo() {
    World world = world(runs("sub", "child", Optional.empty(), true)).go().abort("", false);
    assertThat(world.cancelled).isEmpty();
    assertThat(world.left).containsExactly(world.children.getFirst().start().workflowId());
    world.childEnds(RunState.ABORTED, new TreeMap<>(), "x").ended(RunState.ABORTED);
    assertThat(world.finish().message().english()).contains("sub/x");
  }

  @Test
  void oneThatIsLeftTouchesNothingMore() {
    World world = World.of(action("a", "cordon"), action("b", "drain"));
    world.hangs("drain").go().leaveRequested();
    world.ends("drain").hasRan("a", "b").ended(RunState.ABORTED);
  }

  @Test
  void whatAGoodChildLeftIsAFailedRollbackWhenItsCallerUnwinds() {
    World world =
        world(
                action("a", "cordon"),
                runs("sub", "child", Optional.empty(), true),
                finish(FinishOutcome.FAILED))
            .go();
    world.childEnds(RunState.DONE, count(3), "x", "y").heldAt("sub", "done", "abort");
    assertThat(world.view().open().held().getFirst().why()).contains("x, y");
    world.hasRan("a", "a/undo").happened("sub").ended(RunState.FAILED);
  }

  @Test
  void whatChangedNothingIsNoFailedRollback() {
    World world =
        world(runs("sub", "child", Optional.empty(), true), finish(FinishOutcome.FAILED)).go();
    world.childEnds(RunState.DONE, count(3)).ended(RunState.FAILED);
  }

  @Test
  void anUnknownRunbookIsHeldAndNotThrown() {
    world(runs("sub", "other", Optional.of(ChildMode.DIAGNOSE), true))
        .go()
        .heldAt("sub", "retry", "undo", "abort");
  }
}
