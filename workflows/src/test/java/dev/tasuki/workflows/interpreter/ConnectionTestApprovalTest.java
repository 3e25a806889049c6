package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleSteps.each;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.lastly;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.kubernetes.traffic.TestConnection;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A connection test adds a container to a pod, so it waits for an approval. */
final class ConnectionTestApprovalTest {
  private static final Step.Action TEST = action("test", TestConnection.NAME);
  private static final Step OPTIONAL = onFailure(TEST, OnFailure.CONTINUE);
  private static final Step CORDON = action("cordon", "cordon");
  private static final Step TESTED_DRAIN =
      gatedGroup("all", each("each", "['p1']", OPTIONAL), action("drain", "drain"));

  private static PinnedRunbook runbook(Step... steps) {
    return SampleRunbooks.withConnectionTest(TestConnection.CONTRACT.risk(), steps);
  }

  @Test
  void itAsksWhoeverStartedTheRun() {
    for (World world : List.of(World.of(runbook(TEST)), World.proposed(runbook(TEST)))) {
      world.go().hasRan().approve(World.HANAKO).hasRan("test").ended(RunState.DONE);
    }
  }

  @Test
  void aRunOfTheEarlierRulesMakesTheCallsThatItMadeThen() {
    World.proposed(SampleRunbooks.withConnectionTest(Risk.TEMPORARY, TEST))
        .goBy(8)
        .hasRan("test")
        .ended(RunState.DONE);
  }

  @Test
  void aRunOfTheEarlierRulesGoesOnWhenTheWorkerRefusesItsOptionalTest() {
    World.of(SampleRunbooks.withConnectionTest(Risk.TEMPORARY, OPTIONAL, CORDON))
        .fails(TestConnection.NAME, RunbookError.APPROVAL_UNPROVEN)
        .goBy(8)
        .ended(RunState.DONE);
  }

  @Test
  void aDenialUndoesNothing() {
    World.of(runbook(CORDON, OPTIONAL))
        .go()
        .deny(World.HANAKO)
        .hasRan("cordon")
        .ended(RunState.DONE);
    assertThat(
            World.of(runbook(CORDON, TEST)).go().deny(World.HANAKO).hasRan("cordon").view().state())
        .isEqualTo(RunState.HELD);
  }

  @Test
  void aTestInFinallyIsApprovedWithItsStep() {
    World.of(runbook(group("all", lastly(TEST), CORDON)))
        .go()
        .hasRan()
        .approve(World.HANAKO)
        .hasRan("cordon", "test")
        .ended(RunState.DONE);
  }

  @Test
  void aWrittenGateCoversIt() {
    World.of(runbook(TESTED_DRAIN))
        .go()
        .hasRan()
        .approve(World.HANAKO)
        .hasRan("each.0/test", "drain")
        .ended(RunState.DONE);
  }

  @Test
  void anOptionalTestThatCannotBePreviewedDoesNotHoldUpTheFix() {
    String preview = TestConnection.NAME + "/look";
    World.of(runbook(TESTED_DRAIN))
        .fails(preview, RunbookError.NOT_ALLOWED)
        .go()
        .approve(World.HANAKO)
        .hasRan("drain")
        .ended(RunState.DONE);
    World.of(runbook(OPTIONAL, CORDON))
        .fails(preview, RunbookError.NOT_ALLOWED)
        .go()
        .hasRan("cordon")
        .ended(RunState.DONE);
  }

  @Test
  void aContainmentGoesWithoutItsTestsUnlessThePolicyListsThem() {
    containing("drain").hasRan("drain").ended(RunState.DONE);
    containing("drain", TestConnection.NAME).hasRan("each.0/test", "drain");
    containing("cordon").hasRan().approve(World.HANAKO).hasRan("each.0/test", "drain");
  }

  private static World containing(String... actions) {
    Duration hour = Duration.ofHours(1);
    ContainFirst rule = new ContainFirst(List.of(actions), List.of(), "@csirt", hour);
    return World.of(runbook(TESTED_DRAIN))
        .policy(
            new GatePolicy(
                List.of(List.of("@sre")),
                hour,
                hour,
                List.of(),
                Optional.empty(),
                Optional.of(rule)))
        .go();
  }
}
