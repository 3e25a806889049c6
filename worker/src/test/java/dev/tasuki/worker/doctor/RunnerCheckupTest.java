package dev.tasuki.worker.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.RunnerRules;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.yaml.SourceText;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunnerCheckupTest {
  private static final String FILE =
      """
      clusters:
        lab: { context: reads, change: { context: changes } }
      runners:
        web:
          pod: { workloads: [{ namespace: shop, workload: deployment/web }] }
          secrets: { db: env:DB }
          runbooks: [tidy]
          targets: [lab]
      """;
  private static final String RUNBOOK =
      """
      runbook: tidy
      title: Tidy up
      category: storage
      owner: "@sre"
      target: cluster
      lock: cache
      steps:
        - { id: clear, gate: Clear, action: script.run, with: { runner: web, script: clear }, undo: { none: It fills again. } }
      """;

  private static List<Diagnosis> look(String file) {
    TasukiConfiguration configuration =
        ConfigurationReader.read(Path.of("tasuki.yml"), file, new TreeMap<>(), _ -> {})
            .configuration()
            .orElseThrow();
    PinnedRunbook runbook =
        RunbookChecker.check(new SourceText("tidy.yaml", RUNBOOK), StandardCatalogue.get())
            .runbook()
            .orElseThrow()
            .pin();
    return new RunnerCheckup(
            configuration,
            RunnerRules.of(configuration.runners(), "web").runner(),
            () -> List.of(runbook),
            Secrets.of(Map.of("DB", "hunter2")),
            Locale.ENGLISH)
        .look();
  }

  @Test
  void aRunnerThatHasAllItNeedsIsGood() {
    assertThat(look(FILE))
        .containsExactly(Diagnosis.good("runners.web", "every script needs an approval"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          env:DB | env:OTHER | "OTHER"
          [tidy] | [] | runners.web.runbooks
          change: { context: changes } | environment: test | clusters.lab.change
          """)
  void whatIsMissingIsNamed(String right, String wrong, String named) {
    assertThat(look(FILE.replace(right, wrong)))
        .singleElement()
        .matches(found -> found.wrong() && found.text().contains(named));
  }
}
