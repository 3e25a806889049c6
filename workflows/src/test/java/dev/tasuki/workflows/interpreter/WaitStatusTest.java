package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runs.view.RunState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WaitStatusTest {
  private static final String AVAILABLE = "${result.available} of 3 available";

  @Test
  void aWaitSaysItsStatusAtEachTryAndWhenItsTimeRunsOut() {
    World world = World.of(saying(AVAILABLE, waits("result.available == 3", "0s")));
    List.of(0, 1, 2).forEach(available -> world.says("look", "available", available));
    assertThat(world.go().view().progress().now()).endsWith("0 of 3 available");
    assertThat(world.pass(Duration.ofSeconds(20)).view().progress().now())
        .endsWith("1 of 3 available");
    assertThat(why(world.pass(Duration.ofMinutes(1))))
        .startsWith("was not done by ")
        .endsWith(": 2 of 3 available");
  }

  @Test
  void aConditionThatHeldTooShortlySaysSo() {
    World world = World.of(saying(AVAILABLE, waits("result.available == 3", "50s")));
    List.of(0, 3, 3).forEach(available -> world.says("look", "available", available));
    assertThat(why(world.go().pass(Duration.ofMinutes(2))))
        .contains("3 of 3 available; holds since ")
        .endsWith("must hold for 50s");
  }

  @Test
  void aWaitThatGivesUpSaysItsStatus() {
    World world =
        World.of(saying("it exits: ${result.broken}", waits("result.ready", "0s")))
            .says("look", "broken", "FATAL\nno \u001b[2Jconfig")
            .go();
    assertThat(why(world)).endsWith("gave up: it exits: FATAL no  [2Jconfig");
  }

  @Test
  void withoutAStatusItShowsTheValuesThatItsConditionRead() {
    World world =
        reading(
            "result.update.status == 'Done' && result.?why.orValue('') == ''"
                + " && result.nodes.all(n, n.ready) && size(result.pods) == 0",
            Map.of(
                "update", Map.of("status", "In \"progress\"", "id", "not read"),
                "nodes", List.of(Map.of("ready", true), Map.of("ready", false)),
                "pods", List.of(Map.of("name", "not read"))));
    assertThat(world.view().progress().now())
        .endsWith(
            "waiting: update.status = \"In \\\"progress\\\"\", why = (absent),"
                + " nodes[].ready = [true, false], pods = (1 in all)");
    assertThat(world.view().progress().nowText().in(Locale.JAPANESE))
        .contains("待機中: ", "why = (値なし)");
  }

  @Test
  void valuesAreBoundedAndWhatLooksLikeASecretIsHidden() {
    World world =
        reading(
            "result.apiToken == '' && result.log == '' && result.left.all(n, n == 0)",
            Map.of(
                "apiToken", "s3cr3t", "log", "x".repeat(9000), "left", Collections.nCopies(99, 7)));
    assertThat(world.view().progress().now())
        .contains("apiToken = (hidden)", "x…\"", "left = [7, 7, 7, 7, 7, and 94 more]")
        .doesNotContain("s3cr3t")
        .hasSizeLessThan(250);
  }

  @Test
  void aStatusThatHasNoValueDoesNotFailTheWait() {
    World world =
        World.of(saying(AVAILABLE, waits("result.ready", "0s")))
            .says("look", "ready", false)
            .says("look", "ready", true)
            .go();
    assertThat(world.view().progress().now()).contains("ready = false", "\"status\" has no value");
    world.pass(Duration.ofSeconds(20)).ended(RunState.DONE);
  }

  @Test
  void aRunOnOlderRulesSaysTheSameAtEachTrySoThatItsAnnouncementsReplay() {
    World world =
        World.of(waits("result.available == 3", "0s"))
            .says("look", "available", 0)
            .says("look", "available", 1)
            .goBy(6);
    String first = world.view().steps().getLast().detail();
    assertThat(world.pass(Duration.ofSeconds(20)).view().steps().getLast().detail())
        .isNotEmpty()
        .isEqualTo(first);
  }

  private static World reading(String condition, Map<String, Object> answer) {
    return World.of(waits(condition, "0s")).says("look", new TreeMap<>(answer)).go();
  }

  private static Step.Action waits(String condition, String stable) {
    return until("ok", condition, stable, "1m", OnTimeout.HOLD);
  }

  private static Step.Action saying(String status, Step.Action step) {
    return new ActionBuilder(step)
        .until(
            step.until().map(it -> it.saying(Optional.of(new Template(status)), Optional.empty())))
        .build();
  }

  private static String why(World world) {
    return world.view().open().held().getFirst().why();
  }
}
