package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.view.asked.ShownScript;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.SourceText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Approvers see all of a script that is known, also if some of its variables are not. */
final class ShownVariablesTest {
  private static final String RUNBOOK =
      """
      runbook: sample
      title: A sample
      category: sample
      owner: "@sre"
      target: cluster
      lock: hosts
      steps:
        - id: act
          gate: Go on?
          steps:
            - { id: fleet, action: script.hosts, with: { runner: a } }
            - id: change
              action: script.run
              with:
                runner: a
                script: date
                env: { KNOWN: "${string(7)}", LATER: "${size(steps.fleet.hosts)}" }
              undo:
                - foreach: { in: steps.fleet.hosts, as: host }
                  steps:
                    - action: script.run
                      with: { runner: a, host: "${host}", script: "echo ${USER}" }
      """;

  private static PinnedRunbook pinned() {
    var checked = RunbookChecker.check(new SourceText("a.yaml", RUNBOOK), StandardCatalogue.get());
    assertThat(checked.problems()).isEmpty();
    return checked.runbook().orElseThrow().pin();
  }

  @Test
  void eachVariableIsShownByItselfAndAScriptInALoopOfAnUndoIsShownWhole() {
    OpenApproval request = World.of(pinned()).go().view().open().approvals().getFirst();
    assertThat(request.steps().getFirst().input())
        .containsEntry(
            "env",
            Map.of("KNOWN", "7", "LATER", ShownScript.pending("${size(steps.fleet.hosts)}")));
    assertThat(request.asides().getFirst().input())
        .containsEntry("script", "echo ${USER}")
        .containsEntry("host", ShownScript.pending("${host}"));
  }

  @Test
  void aShownValueThatHasChangedIsAskedAgain() {
    // The checker lets no clock into inputs, but the interpreter does not rely on that.
    String withClock = Json.write(pinned()).replace("string(7)", "string(now)");
    World world =
        World.of(Json.read(withClock, PinnedRunbook.class))
            .says("script.hosts", "hosts", List.of("a"))
            .go()
            .pass(Duration.ofMinutes(5))
            .approve(World.HANAKO)
            .askedAt("act", 2);
    assertThat(Text.inEnglish(world.view().open().approvals().getFirst().differenceTexts()))
        .singleElement()
        .asString()
        .startsWith("change KNOWN: was ");
  }
}
