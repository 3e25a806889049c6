package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.customise.FixSetting;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FixSettingsTest {
  private static final String RUNBOOK =
      """
      runbook: heap-dump
      title: Save a heap dump
      category: pods
      owner: "@sre"
      target: cluster
      parameters:
        pod: { type: name }
        keep: { type: duration, default: 1d }
      steps: [{ finish: { outcome: done, message: "${params.pod} ${params.keep}" } }]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          causes: [crash], runbook: heap-dump, with: { pod: "${cause.pod}", keep: 7d } | ''
          causes: [memory-leek], runbook: heap-dump                           | did you mean "memory-leak"
          causes: [], runbook: heap-dump                                      | "causes" is empty
          causes: [crash], namespaces: [], runbook: heap-dump                 | "namespaces" is empty
          causes: [crash], namespaces: [Shop], runbook: heap-dump             | name of a namespace
          causes: [crash]                                                     | "runbook"
          causes: [crash], runbook: heap-dump, with: { pod: "${cause.pods}" } | unknown or unclosed
          causes: [crash], runbook: heap-dump, with: { pod: "${cause.pod" }   | unknown or unclosed
          causes: [crash], runbook: heap-dum                                  | did you mean "heap-dump"
          causes: [crash], runbook: batch-rerun                               | which is not loaded
          causes: [crash], runbook: heap-dump                                 | needs the parameter "pod"
          causes: [crash], runbook: heap-dump, with: { pod: a, kep: 7d }      | has no parameter "kep"
          causes: [crash], runbook: heap-dump, with: { pod: a, keep: long }   | keep is "long"
          """)
  void aMistakeInARowIsNamed(String row, String expected, @TempDir Path folder) throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("own")).resolve("heap-dump.yaml"), RUNBOOK);
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"), "runbooks: [own]\nshipped: []\nfixes: [{ " + row + " }]");
    Loaded loaded = ConfigurationReader.read(file, new TreeMap<>());

    List<Problem> problems =
        loaded
            .configuration()
            .map(it -> Library.load(it).problemsOfFixes())
            .orElse(loaded.problems());

    assertThat(problems)
        .map(it -> it.text().english() + " " + it.hint().orElse(""))
        .hasSize(expected.isEmpty() ? 0 : 1)
        .allSatisfy(it -> assertThat(it).contains(expected));
  }

  @Test
  void theRowsCanBeReadDespiteMistakesInOtherSections(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "people: 3\nfixes: [{ causes: [crash], namespaces: [shop], runbook: a, with: { n: 1.30 } }]");
    Problems problems = new Problems();

    assertThat(ConfigurationReader.fixes(file, problems))
        .map(FixSetting::row)
        .containsExactly(
            new TeamRow(List.of(CauseKind.CRASH), List.of("shop"), "a", Map.of("n", "1.30")));
    assertThat(problems.sorted()).isEmpty();
  }
}
