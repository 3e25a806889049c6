package dev.tasuki.cli.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Creates a repository, edits it, and checks it as its CI does. */
final class RepositoryTest {
  private static final String FOLLOWED =
      """
      runbooks: { repository: ours, branch: main }
      evidence: { folder: /absent/evidence }
      systems: { hub: { kind: github, repositories: { ours: { project: acme/runbooks } } } }\
      """;

  @TempDir Path folder;

  @BeforeEach
  void create() {
    assertThat(CommandRun.of(Map.of(), "new", "--repository", folder.toString()).code).isZero();
  }

  @Test
  void nothingIsWrittenWhereOneOfItsFilesExists(@TempDir Path used) throws IOException {
    Files.writeString(used.resolve("README.md"), "Ours");
    Files.writeString(used.resolve("ci"), "No folder");

    CommandRun again = CommandRun.of(Map.of(), "new", "--repository", used.toString());

    assertThat(again.err).contains("README.md, ci");
    assertThat(again.code).isEqualTo(1);
    assertThat(used.toFile().list()).containsExactlyInAnyOrder("README.md", "ci");
    assertThat(used.resolve("README.md")).hasContent("Ours");
  }

  @Test
  void aProblemIsAnnotatedAtItsLineOfTheCheckout() throws IOException {
    edit("runbooks/free-disk.yaml", "script.run:", "script.rn:");
    Path report = folder.resolve("reports/quality.json");

    CommandRun check = check("--annotate", "--report", report.toString());

    assertThat(check.out)
        .containsPattern(
            "(?m)^::error file=runbooks/free-disk.yaml,line=15,col=5,title=TSK\\d+::.*script.rn.*%0A.*script.run");
    assertThat(Json.mapper().readTree(report.toFile()).at("/1/location"))
        .hasToString("{\"lines\":{\"begin\":15},\"path\":\"runbooks/free-disk.yaml\"}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 3 * * *  | diagnose | a   | staging | no problems
          0 3 * * *  | execute  | a   | staging | schedule:nightly
          0 3 30 2 * | diagnose | a   | staging | never comes
          0 3 * * *  | diagnose | a   | prod    | no cluster "prod"
          0 3 * * *  | diagnose | ${'A' + ' B'} | staging | expected a name
          """)
  void aScheduleThatTheServerWouldRefuseFailsTheCheck(
      String cron, String start, String name, String target, String said) throws IOException {
    Files.writeString(
        folder.resolve("runbooks/nightly.yaml"),
        """
        runbook: nightly
        title: Look at a node
        category: node
        owner: "@sre"
        target: cluster
        parameters: { name: { type: name } }
        triggers: [{ source: schedule, cron: "%s", zone: UTC, start: %s, with: { name: "%s" }, target: %s }]
        steps: [{ evidence: The node, action: kubernetes.get, with: { kind: Node, name: "${params.name}" } }]
        """
            .formatted(cron, start, name, target));

    CommandRun check = check();

    assertThat(check.out).contains(said);
    assertThat(check.code).isEqualTo(said.equals("no problems") ? 0 : 1);
  }

  @Test
  void aCheckoutOfAFollowedBranchIsHeldToTheRulesOfTheBranch() throws IOException {
    edit("tasuki.yml", "runbooks: [runbooks]", FOLLOWED);
    assertThat(check().out).startsWith("1 runbook, 1 test file, no problems");

    var _ = CommandRun.of(Map.of(), "new", "node-replace", "--folder", folder + "/runbooks");
    assertThat(check().out).contains("runbooks/node-replace.yaml", "may-replace");
    edit("tasuki.yml", "branch: main", "branch: main, may-replace: [node-replace]");
    assertThat(check().out).doesNotContain("may-replace");

    Files.createSymbolicLink(folder.resolve("runbooks/readme"), Path.of("../README.md"));
    assertThat(check().out).contains("runbooks/readme: error");
  }

  private CommandRun check(String... more) {
    return CommandRun.of(
        Map.of("GITHUB_WORKSPACE", folder.toString()),
        Stream.concat(Stream.of("check", "--config", folder + "/tasuki.yml"), Stream.of(more))
            .toArray(String[]::new));
  }

  private void edit(String file, String from, String to) throws IOException {
    Files.writeString(
        folder.resolve(file), Files.readString(folder.resolve(file)).replace(from, to));
  }
}
