package dev.tasuki.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.runbook.library.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code tasuki check} passes, a starter and a worker with the same tasuki.yml accept. */
final class CheckWithConfigurationTest {
  private static final String SETTINGS =
      """
      runbooks: [own]
      shipped: []
      people: { members: { aiko: {}, ben: {} }, groups: { "@sre": [aiko, ben] } }
      clusters:
        lab: { owner: "@sre", account: main, environment: staging }
      accounts:
        main: { id: "123456789012", environment: staging, regions: [ap-northeast-1], owner: "@sre", ssm-documents: ["Team-*"] }
      systems:
        metrics: { kind: prometheus, url: "https://metrics.example.com" }
        git: { kind: github, token: "env:GIT", repositories: { deploy: { project: a/b, paths: [apps], ungated-paths: [apps/flags] } } }
      pods:
        images:
          tools: { image: "registry.example.com/tools@sha256:%s", namespaces: [jobs] }
        commands:
          disk-use: { argv: [df, "/[a-z]*"] }
      """
          .formatted("a".repeat(64));

  private static final String RUNBOOK =
      """
      runbook: tidy
      title: Tidy up
      category: storage
      owner: "@sre"
      target: cluster
      lock: disk
      steps:
        - id: tidy
          gate: Tidy up?
          steps:
            - id: look
              action: kubernetes.exec
              with: { command: disk-use, args: [/data], again: never, namespace: shop, pod: api-0 }
              undo: { none: It only reads. }
            - id: job
              action: kubernetes.run-job
              with: { image: tools, namespace: jobs }
              undo: { none: It only reads. }
            - id: host
              action: aws.ssm.run-command
              with: { document: Team-Prune, instanceIds: [i-0123456789abcdef0] }
              undo: { none: The images are pulled again. }
        - { assert: steps.look.succeeded && steps.job.succeeded && steps.host.ok, message: It failed. }
        - { action: prometheus.query, with: { system: metrics, query: up }, until: result.found, within: 1m }
        - { action: git.read, with: { repository: deploy, branch: main, file: apps/a }, until: result.found, within: 1m }
        - id: flag
          action: git.commit
          with: { repository: deploy, base: main, branch: tasuki/a, edits: [{ file: apps/flags/a, op: delete-file }] }
      """;

  @TempDir private Path folder;

  private String write(String settings, String runbook) throws IOException {
    Files.writeString(Files.createDirectories(folder.resolve("own")).resolve("tidy.yaml"), runbook);
    return Files.writeString(folder.resolve("tasuki.yml"), settings).toString();
  }

  @Test
  void anEditNeedsTheKeysOfItsOperation() throws IOException {
    String file = write(SETTINGS, RUNBOOK.replace("delete-file", "append"));
    assertThat(CommandRun.of(Map.of(), "check", "--config", file).out)
        .contains("needs \"text\"", "1 error");
  }

  @Test
  void aRunbookThatUsesWhatIsListedPassesAndIsCounted() throws IOException {
    String file = write(SETTINGS, RUNBOOK);
    assertThat(CommandRun.of(Map.of(), "check", "--config", file).out)
        .isEqualTo("1 runbook, no problems\n" + file + ": no problems\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--config=", ""})
  void theRunbooksOfAConfigurationAreCheckedWithIt(String option) throws IOException {
    CommandRun check =
        CommandRun.of(
            Map.of(), "check", option + write(SETTINGS, RUNBOOK.replace("run-job", "run-jop")));
    assertThat(check.out).contains("tidy.yaml:16", "run-jop");
    assertThat(check.code).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          runbooks: [own] | runbooks: [onw] | onw
          shipped: [] | shipped: [node-replase] | node-replase
          """)
  void runbooksThatCannotBeFoundAreNotPassedOver(String right, String wrong, String named)
      throws IOException {
    assertThat(
            CommandRun.of(
                    Map.of(), "check", "--config", write(SETTINGS.replace(right, wrong), RUNBOOK))
                .out)
        .contains(named)
        .doesNotContain("no problems");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          disk-use | disk-uze | "disk-uze" under pods.commands
          image: tools | image: other | "other" under pods.images
          Team-Prune | Other-Prune | "Other-Prune" under accounts.*.ssm-documents
          system: metrics | system: metric | "metric" under systems
          apps/a | infra/a | outside the paths and read-paths
          apps/flags/a | infra/a | outside the paths
          apps/flags/a | apps/build.sh | ungated-paths
          [/data] | [--all] | the arguments [--all] do not fit
          [/data] | [] | the arguments [] do not fit
          again: never | again: safe | does not allow "again: safe"
          namespace: shop | namespace: kube-system | does not allow "namespace: kube-system"
          namespace: jobs | namespace: shop | does not allow "namespace: shop"
          namespace: jobs | namespace: jobs, serviceAccount: admin | does not allow "serviceAccount: admin"
          """)
  void whatAWorkerWouldRefuseFailsTheCheckButStillLoads(String right, String wrong, String message)
      throws IOException {
    String file = write(SETTINGS, RUNBOOK.replace(right, wrong));
    CommandRun check =
        CommandRun.of(Map.of(), "check", folder + "/own/tidy.yaml", "--config", file);
    assertThat(check.out).contains(message, "1 error");
    assertThat(check.code).isEqualTo(1);
    var configuration =
        ConfigurationReader.read(Path.of(file), new TreeMap<>()).configuration().orElseThrow();
    assertThat(Library.load(configuration).find("tidy")).isPresent();
  }
}
