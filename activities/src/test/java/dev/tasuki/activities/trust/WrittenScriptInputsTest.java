package dev.tasuki.activities.trust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WrittenScriptInputsTest {
  private static final Step.Action STEP =
      (Step.Action)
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
              .definition()
              .body()
              .getFirst()
              .steps()
              .getFirst();

  private static Optional<String> refused(String name, Object value) {
    SortedMap<String, Object> input =
        new TreeMap<>(
            Map.of(
                "runner", "a", "script", "ls ${DIR}", "env", Map.of("DIR", "/a", "MODE", "safe")));
    input.put(name, value);
    return WrittenInputs.firstMismatch(STEP, input, new ChangedBy(List.of()));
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
