package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.locked;
import static dev.tasuki.workflows.interpreter.SampleSteps.onPremise;
import static dev.tasuki.workflows.interpreter.SampleSteps.withGuard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A run whose reason is gone ends by itself, and changes nothing more. */
final class PremiseTest {
  /** What it rests on is read by the action {@code look}; nothing else in these runbooks looks. */
  private static PinnedRunbook ill(Step... steps) {
    return onPremise(withGuard(SampleRunbooks.of(steps), "ill"), "ill");
  }

  private static final PinnedRunbook REPLACE =
      ill(gatedGroup("act", action("cordon", "cordon"), action("drain", "drain")));

  private static World still(World world, int times) {
    for (int i = 0; i < times; i++) {
      world.says("look", "ok", true);
    }
    return world;
  }

  @Test
  void nobodyIsAskedOnceTheReasonIsGone() {
    World world = World.of(REPLACE).says("look", "ok", false).go();
    world.hasRan().ended(RunState.NO_ACTION);
    assertThat(world.finish().message().english()).contains("the fleet is too small");
    assertThat(world.view().steps()).noneMatch(step -> step.detail().contains("being prepared"));
    assertThat(world.made).extracting(RunOrder.Call::kind).doesNotContain(CallKind.LOOK);
  }

  @Test
  void whatPeopleApproveAfterTheReasonIsGoneIsNotDone() {
    still(World.of(REPLACE), 1)
        .go()
        .askedAt("act", 1)
        .says("look", "ok", false)
        .approve(World.HANAKO)
        .hasRan()
        .ended(RunState.NO_ACTION);
  }

  @Test
  void aGateOfOneStepIsNoExceptionEither() {
    still(World.of(ill(gated(action("drain", "drain")))), 1)
        .go()
        .says("look", "ok", false)
        .approve(World.HANAKO)
        .hasRan()
        .ended(RunState.NO_ACTION);
  }

  @Test
  void whatHadBegunIsTakenBack() {
    still(World.of(REPLACE), 3)
        .says("look", "ok", false)
        .go()
        .approve(World.HANAKO)
        .hasRan("cordon", "cordon/undo")
        .ended(RunState.NO_ACTION);
  }

  @Test
  void aChangeThatNobodyIsAskedAboutNeedsTheReasonToo() {
    World.of(ill(action("cordon", "cordon")))
        .says("look", "ok", false)
        .go()
        .hasRan()
        .ended(RunState.NO_ACTION);
  }

  @Test
  void afterTheFirstDisruptionTheReasonIsNotReadAnyMore() {
    World world =
        still(
            World.of(ill(gated(action("drain", "drain")), gated(action("replace", "replace")))), 2);
    world.says("look", "ok", false).go().approve(World.HANAKO).askedAt("replace", 1);
    world.approve(World.HANAKO).hasRan("drain", "replace").ended(RunState.DONE);
  }

  @Test
  void whatIsGoneEndsTheRunAndDoesNotHoldIt() {
    World.of(REPLACE)
        .fails("look", RunbookError.TARGET_NOT_FOUND)
        .go()
        .hasRan()
        .ended(RunState.NO_ACTION);
  }

  @Test
  void aStepThatFindsNothingIsNoReasonToWaitForPeopleEither() {
    World.of(ill(action("first", "cordon")))
        .says("look", "ok", true)
        .fails("cordon", RunbookError.TARGET_NOT_FOUND)
        .fails("look", RunbookError.TARGET_NOT_FOUND)
        .go()
        .ended(RunState.NO_ACTION);
  }

  @Test
  void aReasonThatCannotBeReadHoldsTheRunAndRetryReadsAgain() {
    World world =
        World.of(REPLACE)
            .fails("look", RunbookError.TARGET_DENIED)
            .fails("look", RunbookError.TARGET_DENIED)
            .go()
            .heldAt("act", "retry", "undo", "abort");
    assertThat(world.view().open().held().getFirst().why()).contains("The guard ill says: TSK405");
    still(world, 4).retry("act").askedAt("act", 1).approve(World.HANAKO);
    world.hasRan("cordon", "drain").ended(RunState.DONE);
  }

  @Test
  void aRunThatGetsItsLockAtLastLooksAgain() {
    PinnedRunbook locked = ill(group("act", locked("nodes"), gated(action("drain", "drain"))));
    World world = World.of(locked);
    world.busy.add("prod-a/nodes");
    world.go().hasRan();
    world
        .fails("look", RunbookError.TARGET_NOT_FOUND)
        .granted("prod-a/nodes")
        .hasRan()
        .ended(RunState.NO_ACTION);
  }

  @Test
  void aRunThatWaitedTooLongForItsLockEndsWhenItsAlertIsOver() {
    PinnedRunbook locked = ill(group("act", locked("nodes"), gated(action("drain", "drain"))));
    World world = World.alerted(locked);
    world.busy.add("prod-a/nodes");
    still(world, 1).go().pass(Duration.ofMinutes(31));
    assertThat(world.view().state()).isEqualTo(RunState.HELD);
    world.says("look", "ok", false).alertResolved().hasRan().ended(RunState.NO_ACTION);
  }

  @Test
  void thePremiseIsToldThatTheSenderHasResolvedTheAlert() {
    World world = still(World.alerted(REPLACE), 2).go().askedAt("act", 1);
    int before = world.made.size();
    world.alertResolved();
    assertThat(resolvedIn(world.made.subList(0, before))).containsOnly(false);
    assertThat(resolvedIn(world.made.subList(before, world.made.size()))).containsOnly(true);
  }

  private static List<Boolean> resolvedIn(List<RunOrder.Call> calls) {
    return calls.stream()
        .map(RunOrder.Call::input)
        .filter(ActionCall.class::isInstance)
        .map(call -> ((ActionCall) call).alertResolved().isPresent())
        .toList();
  }

  @Test
  void anAlertThatIsOverChangesTheQuestionAndOlderAnswersDoNotCount() {
    World world = still(World.alerted(REPLACE), 2).go().askedAt("act", 1);
    DecisionRecord before = world.decision(World.HANAKO, Verdict.APPROVE);
    world.alertResolved().askedAt("act", 2);
    OpenApproval request = world.view().open().approvals().getFirst();
    assertThat(Text.inEnglish(request.differenceTexts()))
        .containsExactly("the alert KubeNodeNotReady is resolved since 2026-11-22T09:00:00Z");
    assertThat(world.view().progress().wrong()).contains("is resolved since 2026-11-22T09:00:00Z");
    world.refused(before, RunbookError.QUESTION_CHANGED);
    assertThat(world.refusal(before))
        .contains("revision 1, now revision 2", "\nis: the alert KubeNodeNotReady is resolved");
    still(world, 3).approve(World.TARO).hasRan("cordon", "drain").ended(RunState.DONE);
  }

  @Test
  void aQuestionThatIsAskedAfterTheAlertIsOverSaysSoFromTheBeginning() {
    World world =
        World.alerted(SampleRunbooks.of(action("first", "look"), gated(action("d", "drain"))));
    world.hangs("look").go().alertResolved().answers("look", Map.of("ok", true)).askedAt("d", 1);
    assertThat(Text.inEnglish(world.view().open().approvals().getFirst().differenceTexts()))
        .singleElement()
        .asString()
        .startsWith("the alert KubeNodeNotReady is resolved");
  }

  @Test
  void anAlertThatIsOverEndsARunThatOnlyWaits() {
    still(World.alerted(REPLACE), 1)
        .go()
        .askedAt("act", 1)
        .says("look", "ok", false)
        .alertResolved()
        .hasRan()
        .ended(RunState.NO_ACTION);
  }

  @Test
  void aRunThatAnOlderBuildBeganKeepsToItsRules() {
    World world = World.alerted(REPLACE).goBy(1).askedAt("act", 1);
    world.alertResolved().askedAt("act", 1);
    assertThat(world.view().progress().wrong()).doesNotContain("resolved");
    world.approve(World.HANAKO).hasRan("cordon", "drain").ended(RunState.DONE);
  }
}
