package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.Seen.covers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.systems.DoTask;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What runs is what was approved, or it is asked again, by either way a difference is found. */
final class StaleApprovalTest {
  @Test
  void aStepWhosePreviewEndsAfterAParallelOneHasVoidedTheApprovalWaitsToo() {
    World world =
        World.of(
                SampleRunbooks.gatedGroup(
                    "act",
                    SampleRunbooks.action("seen", "look"),
                    SampleSteps.together(
                        "both",
                        SampleRunbooks.with(
                            SampleRunbooks.action("late", "cordon"), "node", "${steps.seen.node}"),
                        SampleRunbooks.action("drain", "drain"))))
            .says("look", "node", "n2")
            .hangs("cordon/look")
            .refuses("drain", RunbookError.APPROVAL_STALE, "it differs")
            .go()
            .approve(World.HANAKO)
            .askedAt("act", 2);

    world.endsWith(
        "cordon/look", new Look(new TreeMap<>(Map.of("uid", "u1")), List.of(), Fidelity.FULL));

    world.hasRan("drain").approve(World.HANAKO).hasRan("drain", "late", "drain");
  }

  private static final String SAID =
      "drain did not act, since it is not as it was approved: uid: was \"u1\", is \"u2\"";

  /** The last rules under which every change is previewed again after its approval. */
  private static final int PREVIEWS_TWICE = 6;

  private static World gatedDrain() {
    return World.of(gated(action("drain", "drain")));
  }

  private static List<String> differences(World world) {
    return Text.inEnglish(world.view().open().approvals().getFirst().differenceTexts());
  }

  /** The digest that the handler reckons from its call is one of those that were approved. */
  private static void covered(World world, String activity) {
    ActionCall call = world.lastCall(activity);
    GateStep step =
        new GateStep(
            call.step(),
            activity,
            call.target(),
            call.input(),
            call.approval().orElseThrow().deferred(),
            call.approvedFacts().orElseThrow());
    assertThat(covers(call.approval().orElseThrow(), step)).isTrue();
  }

  private static long previews(World world) {
    return world.made.stream()
        .filter(call -> ActionPhase.of(call.activity()) == ActionPhase.LOOK)
        .count();
  }

  @Test
  void anApprovedChangeIsPreviewedOnceAndItsHandlerGetsTheApprovedFacts() {
    World world =
        gatedDrain()
            .seesLost("drain", "shop/a")
            .go()
            .approve(World.HANAKO)
            .hasRan("drain")
            .ended(RunState.DONE);

    assertThat(previews(world)).isOne();
    assertThat(world.lastCall("drain").attempt()).isOne();
    assertThat(world.lastCall("drain").approvedFacts().orElseThrow())
        .containsEntry("lost", List.of("shop/a"));
    covered(world, "drain");
  }

  @Test
  void aManualTaskIsPreviewedAgainSinceNoHandlerRunsBeforeIt() {
    var task = with(with(action("move", DoTask.NAME), "text", "Move it."), "who", List.of("@sre"));
    World world = World.of(SampleRunbooks.withTasks(gated(task))).go().approve(World.HANAKO);

    assertThat(previews(world)).isEqualTo(2);
    assertThat(world.view().open().forms()).hasSize(1);
  }

  @Test
  void aChangeThatItsHandlerRefusesAsStaleIsNeitherAChangeNorAnAttempt() {
    World world =
        gatedDrain()
            .refuses("drain", RunbookError.APPROVAL_STALE, SAID)
            .go()
            .approve(World.HANAKO)
            .askedAt("drain", 2);
    assertThat(world.view().changes()).isEmpty();

    world.approve(World.HANAKO).ended(RunState.DONE);
    assertThat(world.view().steps().getFirst().attempts()).isOne();
    assertThat(world.lastCall("drain").attempt()).as("so that all facts are compared").isOne();
  }

  @Test
  void whatTheSecondPreviewOfAnOlderRunFindsIsAskedAgainAndNeverRuns() {
    World world =
        gatedDrain()
            .seesUid("drain", "u1")
            .seesUid("drain", "u2")
            .seesUid("drain", "u2")
            .seesUid("drain", "u2")
            .goBy(PREVIEWS_TWICE)
            .approve(World.HANAKO)
            .askedAt("drain", 2)
            .hasRan();
    assertThat(differences(world)).containsExactly("drain uid: was \"u1\", is \"u2\"");

    world.approve(World.HANAKO).hasRan("drain").ended(RunState.DONE);
    assertThat(world.lastCall("drain").approvedFacts().orElseThrow()).containsEntry("uid", "u2");
    covered(world, "drain");
  }

  @Test
  void whatTheHandlersOwnLastCheckFindsIsAskedAgainWithWhatItSaid() {
    World world =
        gatedDrain()
            .seesUid("drain", "u1")
            .seesUid("drain", "u2")
            .fails("drain", RunbookError.APPROVAL_STALE, SAID)
            .go()
            .approve(World.HANAKO)
            .askedAt("drain", 2);
    assertThat(differences(world)).containsExactly(SAID);
    assertThat(world.view().open().approvals().getFirst().steps().getFirst().facts())
        .containsEntry("uid", "u2");

    world.hasRan("drain").approve(World.HANAKO).hasRan("drain", "drain").ended(RunState.DONE);
    assertThat(world.lastCall("drain").approvedFacts().orElseThrow()).containsEntry("uid", "u2");
    covered(world, "drain");
  }

  @Test
  void aLookSeesWhatIsThereAndNotWhatWasApprovedBefore() {
    World world =
        gatedDrain()
            .fails("drain", RunbookError.APPROVAL_STALE, SAID)
            .go()
            .approve(World.HANAKO)
            .askedAt("drain", 2);

    assertThat(world.lastCall("drain").approvedFacts()).isPresent();
    assertThat(world.lastCall("drain/look").approvedFacts()).isEmpty();
  }

  @Test
  void aDenialOfWhatWasAskedAgainIsNotOutweighedByTheFirstApproval() {
    gatedDrain()
        .fails("drain", RunbookError.APPROVAL_STALE, SAID)
        .go()
        .approve(World.HANAKO)
        .deny(World.TARO)
        .hasRan("drain")
        .ended(RunState.DENIED);
  }

  @Test
  void silenceAfterADifferenceRunsNothingMore() {
    gatedDrain()
        .refuses("drain", RunbookError.APPROVAL_STALE, SAID)
        .go()
        .approve(World.HANAKO)
        .pass(Duration.ofHours(3))
        .heldAt("drain", "retry", "undo", "abort")
        .hasRan("drain");
  }

  @Test
  void oneMoreThatWouldBeLostIsAskedAgain() {
    World world =
        gatedDrain()
            .seesLost("drain", "shop/a")
            .seesLost("drain", "shop/a", "shop/b")
            .goBy(PREVIEWS_TWICE)
            .approve(World.HANAKO)
            .hasRan()
            .askedAt("drain", 2);
    assertThat(differences(world))
        .containsExactly(
            "drain lost: new [\"shop/b\"]; was [\"shop/a\"], is [\"shop/a\",\"shop/b\"]");
  }

  @Test
  void oneLessRunsOnWhatWasApproved() {
    World world =
        gatedDrain()
            .seesLost("drain", "shop/a", "shop/b")
            .seesLost("drain", "shop/b")
            .goBy(PREVIEWS_TWICE)
            .approve(World.HANAKO)
            .hasRan("drain")
            .ended(RunState.DONE);
    assertThat(world.lastCall("drain").approvedFacts().orElseThrow())
        .containsEntry("lost", List.of("shop/a", "shop/b"));
    covered(world, "drain");
  }

  @Test
  void whatNoFactNamesRuns() {
    // Each preview has another resource version.
    gatedDrain()
        .seesUid("drain", "u1")
        .seesUid("drain", "u1")
        .goBy(PREVIEWS_TWICE)
        .approve(World.HANAKO)
        .hasRan("drain")
        .ended(RunState.DONE);
  }

  @Test
  void ofAChangeWhoseInputWasKnownLaterItsOwnLookIsWhatTheHandlerChecks() {
    World world =
        World.of(
                gatedGroup(
                    "act",
                    action("cordon", "cordon"),
                    with(action("drain", "drain"), "grace", "${steps.cordon.grace}")))
            .says("cordon", "grace", "60s")
            .seesUid("drain", "u2")
            .seesUid("drain", "u3")
            .seesUid("drain", "u3")
            .fails("drain", RunbookError.APPROVAL_STALE, SAID)
            .go()
            .approve(World.HANAKO);
    assertThat(world.lastCall("drain").approvedFacts().orElseThrow()).containsEntry("uid", "u2");

    world
        .hasRan("cordon", "drain")
        .askedAt("act", 2)
        .approve(World.HANAKO)
        .hasRan("cordon", "drain", "drain");
    world.ended(RunState.DONE);
  }

  @Test
  void aRepeatAfterALostAttemptIsCheckedAgainstTheSameApproval() {
    World world =
        gatedDrain()
            .loses("drain")
            .fails("drain", RunbookError.APPROVAL_STALE, SAID)
            .go()
            .approve(World.HANAKO)
            .pass(Duration.ofMinutes(1))
            .hasRan("drain", "drain")
            .askedAt("drain", 2);
    assertThat(differences(world)).containsExactly(SAID);
  }

  @Test
  void whereALostAttemptDidNotHappenAStaleApprovalIsAskedAgain() {
    World.of(gated(action("replace", "replace")))
        .loses("replace")
        .probes("replace", new ProbeAnswer.DidNotHappen("it runs"))
        .fails("replace", RunbookError.APPROVAL_STALE, SAID)
        .go()
        .approve(World.HANAKO)
        .pass(Duration.ofMinutes(1))
        .hasRan("replace", "replace")
        .askedAt("replace", 2);
  }
}
