package dev.tasuki.activities.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WrittenScriptInputsTest {
  private static final PinnedRunbook RUNBOOK =
      RunbookChecker.check(
              new SourceText(
                  "a.yaml",
                  """
                  runbook: sample
                  title: A sample
                  category: sample
                  owner: "@sre"
                  target: none
                  parameters: { dir: { type: string } }
                  steps:
                    - action: script.read
                      with: { runner: a, script: "ls ${DIR}", env: { DIR: "${params.dir}", MODE: safe } }
                  """),
              StandardCatalogue.get())
          .runbook()
          .orElseThrow()
          .pin();
  private static final Step.Action STEP =
      (Step.Action) RUNBOOK.definition().body().getFirst().steps().getFirst();

  private static Optional<String> refused(String name, Object value) {
    SortedMap<String, Object> input =
        new TreeMap<>(
            Map.of(
                "runner", "a", "script", "ls ${DIR}", "env", Map.of("DIR", "/a", "MODE", "safe")));
    input.put(name, value);
    return WrittenInputs.firstMismatch(STEP, input, new ChangedBy(List.of()));
  }

  @Test
  void aSharedCallFindsAScriptWithBracesByTheDigestOfWhatWillRun() {
    Forgery run = new Forgery();
    run.runbook = RUNBOOK;
    run.start = Forgery.start(Forgery.RUN, RUNBOOK, Mode.EXECUTE);
    run.signed = Forgery.KEYS.signer().sign(run.start);
    Trust trust = run.begun().trust(Forgery.NOW);
    ActionCall call = run.call(Optional.empty());

    assertThat(trust.code(call, Json.digestOfText("ls ${DIR}"), run.caller()))
        .isEqualTo("ls ${DIR}");
    assertThatThrownBy(() -> trust.code(call, Json.digestOfText("ls $${DIR}"), run.caller()))
        .isInstanceOf(RunbookException.class);
  }

  @Test
  void theFieldsOfAPreviewAreNoNamesOfVariables() {
    String runbook =
        """
        runbook: sample
        runner: a
        steps:
          - { id: apply, gate: Apply it, preview: plan, script.run: apply, undo: { none: It is a test. } }
        """;
    Step.Action apply =
        (Step.Action)
            RunbookChecker.check(new SourceText("a.yaml", runbook), StandardCatalogue.get())
                .runbook()
                .orElseThrow()
                .definition()
                .body()
                .getFirst()
                .steps()
                .getLast();
    SortedMap<String, Object> input = new TreeMap<>(apply.with());
    input.put("preview", Map.of("text", "- db"));

    assertThat(WrittenInputs.firstMismatch(apply, input, new ChangedBy(List.of()))).isEmpty();
    assertThat(refused("preview", Map.of("text", "- db"))).contains("preview");
  }

  @Test
  void onlyTheValueOfATemplateMayDifferFromTheDefinition() {
    assertThat(refused("env", Map.of("DIR", "/b", "MODE", "safe"))).isEmpty();
    assertThat(refused("script", "ls /a")).contains("script");
    assertThat(refused("interpreter", "perl")).contains("interpreter");
    assertThat(refused("env", Map.of("DIR", "/a", "MODE", "force"))).contains("env");
    assertThat(refused("env", Map.of("MODE", "safe"))).contains("env");
    assertThat(refused("env", Map.of("DIR", "/a", "MODE", "safe", "MORE", ""))).contains("env");
  }
}
