package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleSteps.each;
import static dev.tasuki.workflows.interpreter.SampleSteps.gated;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.locked;
import static dev.tasuki.workflows.interpreter.SampleSteps.together;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.views.RunMarkdown;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a run does with what its locks tell it, and how one is taken from it. */
final class LockTest {
  private static final String NODES = "prod-a/nodes";
  private static final PinnedRunbook LOCKED =
      SampleRunbooks.of(group("act", locked("nodes"), action("a", "cordon")));
  private static final PinnedRunbook GATED =
      SampleRunbooks.of(
          group("act", gated(locked("nodes")), action("a", "cordon"), action("b", "drain")));

  @Test
  void itTellsTheLockHowLongWhatItSendsMayTakeToSettle() {
    LockRequest request = World.of(LOCKED).go().asked(NODES);
    assertThat(request.settle()).isEqualTo(Duration.ofSeconds(20));
  }

  @Test
  void whoWaitsSaysAtWhichPlaceAndBehindWhom() {
    World world = World.of(LOCKED);
    world.busy.add(NODES);
    world.go().told(NODES, LockUpdate.Word.QUEUED, 3);
    RunView view = world.view();
    assertThat(view.progress().now()).contains(NODES, "number 3", "another-run");
    assertThat(view.open().locks()).extracting(RunLock::place).containsExactly(3);
    assertThat(RunMarkdown.of(view)).contains("number 3 in the queue", "another-run");
  }

  @Test
  void aFullQueueHoldsTheRunAndRetryAsksAgain() {
    World world = World.of(LOCKED);
    world.busy.add(NODES);
    world
        .go()
        .told(NODES, LockUpdate.Word.FULL, 0)
        .heldAt("a", "retry", "skip", "done", "undo", "abort");
    assertThat(world.view().open().held().getFirst().code()).isEqualTo(RunbookError.LOCK_BUSY.id());
    world.busy.clear();
    world.retry("a").hasRan("a").ended(RunState.DONE);
  }

  @Test
  void whatALockSaysOfAnEarlierRequestCountsNoMore() {
    World world = World.of(LOCKED);
    world.busy.add(NODES);
    world.go();
    LockRequest first = world.asked(NODES);
    world.pass(Duration.ofMinutes(30)).retry("a");
    assertThat(world.asked(NODES).asked()).isAfter(first.asked());
    world.granted(first).hasRan();
    world.granted(NODES).hasRan("a").ended(RunState.DONE);
  }

  @Test
  void aLockTakenAtAGateIsAskedForAgainAndThenTheQuestionIsAskedAnew() {
    World world = World.of(GATED).go().askedAt("act", 1);
    world.busy.add(NODES);
    world.send(world.take(NODES));
    assertThat(world.released).containsExactly(NODES);
    assertThat(world.view().open().approvals()).isEmpty();
    assertThat(world.view().progress().notes().getLast()).contains(NODES, "taro", "urgent");
    world.hasRan().granted(NODES).askedAt("act", 2);
    assertThat(
            Text.inEnglish(world.view().open().approvals().getFirst().differenceTexts()).getFirst())
        .contains("taken");
    world.approve(World.HANAKO).hasRan("a", "b").ended(RunState.DONE);
  }

  @Test
  void approvalsFromBeforeALockWasTakenCountNoMore() {
    World world =
        World.of(GATED)
            .fails("drain", RunbookError.TARGET_DENIED)
            .go()
            .approve(World.HANAKO)
            .heldAt("b", "retry", "skip", "done", "undo", "abort");
    world.send(world.take(NODES));
    assertThat(world.made.stream().filter(c -> c.activity().equals("tasuki.lock"))).hasSize(1);
    world.retry("b").hasRan("a", "b").askedAt("act", 2);
    assertThat(world.made.stream().filter(c -> c.activity().equals("tasuki.lock"))).hasSize(2);
    world.approve(World.TARO).ended(RunState.DONE);
  }

  @Test
  void anUnknownStepOfARunThatLostItsLockIsRepeatedOnlyUnderIt() {
    Step.Action asking = action("a", "mail");
    World world =
        World.of(group("act", locked("nodes"), asking))
            .loses("mail")
            .go()
            .pass(Duration.ofSeconds(20));
    assertThat(world.view().open().held()).extracting(HeldStep::unknown).containsExactly(true);
    world.busy.add(NODES);
    world.send(world.take(NODES)).retry("a");
    world.state("a", StepState.WAITING);
    assertThat(world.view().open().held()).isEmpty();
    world.granted(NODES).ended(RunState.DONE);
  }

  @Test
  void whatIsUnknownAndWaitsForItsLockIsAskedAboutBeforeTheRunUnwinds() {
    World world = World.of(LOCKED);
    for (int i = 0; i < 61; i++) {
      world.loses("cordon");
    }
    world.go().pass(Duration.ofMinutes(21));
    assertThat(world.view().open().held()).extracting(HeldStep::unknown).containsExactly(true);
    world.busy.add(NODES);
    world.send(world.take(NODES)).retry("a").state("a", StepState.UNKNOWN);
    assertThat(world.view().open().held()).isEmpty();
    world.abort("", true).heldAt("a", "done", "skip", "abort");
    world.busy.clear();
    world.happened("a");
    assertThat(world.ran()).endsWith("a/undo");
    world.ended(RunState.ABORTED);
  }

  @Test
  void whatALockSaysAfterAResetOfARequestBeforeItCountsNoMore() {
    World world = World.of(LOCKED).setBack("cordon", "reset, now run-2").go();
    world.busy.add(NODES);
    world.granted(NODES).pass(Duration.ofSeconds(20)).retry("a").hasRan("a");
    world.granted(NODES).hasRan("a", "a");
  }

  private static World twoStepsOfOneLock() {
    return World.of(
            group("first", locked("nodes"), action("a", "cordon")),
            group("second", locked("nodes"), action("b", "drain")),
            action("c", "mail"))
        .hangs("drain")
        .hangs("mail");
  }

  @Test
  void aLockThatTheNextStepNamesTooIsKeptUntilThatOneIsOver() {
    World world = twoStepsOfOneLock().go().hasRan("a", "b");
    assertThat(world.released).isEmpty();
    assertThat(world.refusal(world.take(NODES))).contains("LOCK_KEPT", "at work under it");
    world.answers("drain", Map.of()).hasRan("a", "b", "c");
    assertThat(world.released).containsExactly(NODES);
  }

  @Test
  void aRunOfOlderRulesGivesSuchALockBackWhereItsHistorySaysSo() {
    assertThat(twoStepsOfOneLock().goBy(4).hasRan("a", "b").released).containsExactly(NODES);
  }

  private static World twoItemsOfOneLock() {
    return World.of(
        each("each", "['n1', 'n2']", 2, 2, group("act", locked("nodes"), action("a", "cordon"))));
  }

  @Test
  void aLockOfItemsThatRunTogetherIsKeptUntilTheLastIsOver() {
    World world = twoItemsOfOneLock().hangs("cordon").hangs("cordon").go();
    world.hasRan("each.0/a", "each.1/a").answers("cordon", Map.of());
    assertThat(world.released).isEmpty();
    world.answers("cordon", Map.of()).ended(RunState.DONE);
    assertThat(world.released).containsExactly(NODES);
  }

  @Test
  void aLockIsNotTakenFromAHeldItemWhileAnotherItemWorksUnderIt() {
    World world =
        twoItemsOfOneLock().fails("cordon", RunbookError.TARGET_DENIED).hangs("cordon").go();
    assertThat(world.view().open().held()).extracting(HeldStep::path).containsExactly("each.0/a");
    assertThat(world.refusal(world.take(NODES))).contains("LOCK_KEPT", "at work under it");
  }

  @Test
  void aRunThatWorksKeepsItsLock() {
    World world = World.of(LOCKED).hangs("cordon").go();
    assertThat(world.refusal(world.take(NODES))).contains("LOCK_KEPT", "at work under it");
    assertThat(world.refusal(world.take("prod-a/other"))).contains("LOCK_KEPT", "does not have");
  }

  @Test
  void aRunOfWhichOneBranchWorksKeepsItsLock() {
    World world =
        World.of(
                group(
                    "act",
                    locked("nodes"),
                    together("both", action("a", "cordon"), action("b", "drain"))))
            .fails("cordon", RunbookError.TARGET_DENIED)
            .hangs("drain")
            .go();
    assertThat(world.view().open().held()).hasSize(1);
    assertThat(world.refusal(world.take(NODES))).contains("LOCK_KEPT", "at work under it");
  }

  @Test
  void aLockGivenBackSettlesFirstWhateverEndsTheRun() {
    World world = World.of(LOCKED).loses("cordon").go();
    world.abort("", false);
    assertThat(world.released).isEmpty();
    world.pass(Duration.ofSeconds(19));
    assertThat(world.released).isEmpty();
    world.pass(Duration.ofSeconds(1)).ended(RunState.ABORTED);
    assertThat(world.released).isEqualTo(List.of(NODES));
  }

  @Test
  void aRunThatWasSetBackAsksForItsLockAgainBeforeItChangesAnything() {
    World world = World.of(LOCKED).setBack("cordon", "reset, now run-2").go();
    world.busy.add(NODES);
    world.pass(Duration.ofSeconds(20)).retry("a");
    assertThat(world.released).as("what it had sent may still come through").isEmpty();
    assertThat(world.view().open().locks()).extracting(RunLock::held).containsExactly(false);
    world.granted(NODES).hasRan("a", "a").ended(RunState.DONE);
  }
}
