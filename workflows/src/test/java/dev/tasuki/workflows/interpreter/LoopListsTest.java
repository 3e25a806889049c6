package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleSteps.each;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.Step;
import org.junit.jupiter.api.Test;

/** A run that an earlier release has begun keeps its rules for equal items and empty lists. */
final class LoopListsTest {
  private static World underOlderRules(String list) {
    Step change = SampleRunbooks.with(SampleRunbooks.action("cordon", "cordon"), "node", "${node}");
    return World.of(SampleRunbooks.gatedGroup("all", each("nodes", list, change))).goBy(10);
  }

  @Test
  void equalItemsStillRun() {
    underOlderRules("['a', 'a']").approve(World.HANAKO).hasRan("nodes.0/cordon", "nodes.1/cordon");
  }

  @Test
  void anEmptyLoopStillAsks() {
    World world = underOlderRules("[]").askedAt("all", 1).approve(World.HANAKO);
    assertThat(world.view().result().english()).isEqualTo("Every step is done.");
  }
}
