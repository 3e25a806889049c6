package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleSteps.each;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.lastly;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.CleanupStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.error.RunbookError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Every change of a run that an agent started is approved first. */
final class AgentRunTest {
  private static OpenApproval question(World world) {
    return world.view().open().approvals().getFirst();
  }

  @Test
  void aChangeWithoutAGateGetsOneAndAReadDoesNot() {
    World world = World.proposed(action("read", "look"), action("cordon", "cordon")).go();
    assertThat(world.hasRan().view().start().agent()).contains("api:holmes");
    assertThat(question(world).asides()).extracting(CleanupStep::action).contains("uncordon");
    world.approve(World.HANAKO).hasRan("cordon").ended(RunState.DONE);
  }

  @Test
  void aWrittenGateIsAskedOnceForAllThatItCovers() {
    World.proposed(gatedGroup("all", action("a", "cordon"), action("b", "drain")))
        .go()
        .approve(World.HANAKO)
        .hasRan("a", "b")
        .ended(RunState.DONE);
  }

  @Test
  void eachItemOfALoopIsApproved() {
    World.proposed(each("each", "['n1', 'n2']", action("a", "cordon")))
        .go()
        .approve(World.HANAKO)
        .hasRan("each.0/a")
        .deny(World.HANAKO)
        .hasRan("each.0/a", "each.0/a/undo")
        .ended(RunState.DENIED);
  }

  @Test
  void whatComesFinallyIsApprovedBeforeItsGroupBegins() {
    World world =
        World.proposed(group("all", lastly(action("tidy", "unmail")), action("a", "cordon"))).go();
    assertThat(question(world).asides()).extracting(CleanupStep::path).containsExactly("tidy");
    world.approve(World.HANAKO).hasRan();
    world.approve(World.HANAKO).hasRan("a", "tidy").ended(RunState.DONE);
  }

  @Test
  void aDeniedStepThatMayFailIsLeftOut() {
    World.proposed(onFailure(action("say", "mail"), OnFailure.CONTINUE), action("read", "look"))
        .go()
        .deny(World.HANAKO)
        .hasRan()
        .ended(RunState.DONE);
  }

  @Test
  void nothingIsContainedFirstAndTheMemberItActsForCannotBreakTheGlass() {
    Duration hour = Duration.ofHours(1);
    World world =
        World.proposed(gated(action("drain", "drain")))
            .policy(
                new GatePolicy(
                    List.of(List.of("@sre")),
                    hour,
                    hour,
                    List.of(),
                    Optional.of(new BreakGlass("@breakers", "@chiefs")),
                    Optional.of(new ContainFirst(List.of("drain"), List.of(), "@csirt", hour))))
            .go()
            .hasRan();
    Person member = new Person(World.REQUESTER.name(), List.of("@breakers"));
    world.refused(
        Copy.of(world.decision(member, Verdict.APPROVE))
            .with("reason", "fire")
            .with("breakGlass", true)
            .result(),
        RunbookError.REQUESTER_EXCLUDED);
  }
}
