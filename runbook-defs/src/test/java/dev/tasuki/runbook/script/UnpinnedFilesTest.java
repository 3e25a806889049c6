package dev.tasuki.runbook.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class UnpinnedFilesTest {
  private static List<String> problems(String inputs, Map<String, String> beside) {
    SourceText source =
        new SourceText(
            "a.yaml",
            ScriptRunbooks.reading(
                inputs + ", host: '${params.host}', env: { DIR: '${params.dir}' }"),
            FilesBeside.among(beside, "a.yaml"));
    return ScriptRunbooks.check(List.of(source)).problems().stream()
        .map(problem -> problem.text().english())
        .toList();
  }

  @Test
  void onAnotherMachineOnlyAFileBesideTheRunbookIsPointedOut() {
    assertThat(problems("script: bin/report", Map.of("bin/report", "df")))
        .singleElement()
        .asString()
        .contains("runs bin/report,");
    assertThat(problems("script: bin/report", Map.of())).isEmpty();
  }

  @Test
  void aPinnedFileDoesNotPinWhatItCalls() {
    assertThat(problems("file: a.sh", Map.of("a.sh", ". ./b.sh", "b.sh", "df")))
        .singleElement()
        .asString()
        .contains("runs b.sh,");
    assertThat(problems("file: a.sh", Map.of("a.sh", "grep df b.sh", "b.sh", "df"))).isEmpty();
  }
}
