package dev.tasuki.runbook.check.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whom a runbook asks where a customer calls groups otherwise. */
final class ConfiguredRolesTest {
  private static final String RUNBOOK =
      """
      runbook: sample
      title: A sample
      category: incident
      owner: "@csirt"
      target: cluster
      lock: nodes
      steps:
        - id: told
          ask: { text: Who are you?, who: ["@csirt", "@legal"] }
        - id: aside
          gate: { ask: Cordon n1?, approvers: ["@csirt", "@dba"] }
          run: cordon
      """;

  private static final String BLOCK =
      """
      block: cordon
      steps:
        - { id: aside, action: kubernetes.cordon, with: { node: n1 } }
        - id: seen
          ask: { text: Is it so?, who: ["@dba"] }
      """;

  @TempDir Path folder;

  private FilesChecker.Checked check(String file, String roles) throws IOException {
    Path path =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            """
            people:
              members: { hanako: {}, ichiro: {}, jun: {} }
              groups: { "@security": [hanako, jun], "@sre": [ichiro, jun] }
            %s
            clusters:
              prod-a: { owner: "@sre" }
            """
                .formatted(roles));
    TasukiConfiguration read =
        ConfigurationReader.read(path, new TreeMap<>()).configuration().orElseThrow();
    return FilesChecker.check(
        List.of(
            List.of(new SourceText(file, RUNBOOK), new SourceText("shipped:cordon.yaml", BLOCK))),
        StandardCatalogue.get(),
        Optional.of(read));
  }

  private static List<List<String>> asked(FilesChecker.Checked checked) {
    return Outline.of(checked.runbooks().firstEntry().getValue().definition())
        .placedSteps()
        .stream()
        .flatMap(placed ->
            placed.step() instanceof Step.Ask ask
                ? Optional.of(ask.who()).stream()
                : placed.step().gate().map(gate -> gate.approvers()).stream())
        .toList();
  }

  @Test
  void rolesOfShippedRunbooksAreTheConfiguredGroupsOrTheOwner() throws IOException {
    FilesChecker.Checked checked =
        check("shipped:sample.yaml", "  roles: { \"@csirt\": \"@security\" }");
    assertThat(checked.problems()).isEmpty();
    assertThat(asked(checked))
        .containsExactly(
            List.of("@security", "@owner"), List.of("@security", "@owner"), List.of("@owner"));
  }

  @Test
  void anUnknownGroupInAFileOfOnesOwnStaysAMistake() throws IOException {
    FilesChecker.Checked checked = check("sample.yaml", "  roles: { \"@csirt\": \"@security\" }");
    assertThat(checked.problems())
        .singleElement()
        .satisfies(problem ->
            assertThat(problem.message())
                .isEqualTo("nobody is in the group \"@dba\", of which an approval is asked"));
  }

  @Test
  void aRoleIsNoGroupOfItsOwnAndStandsForOneThatIsThere() throws IOException {
    Path path =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            """
            people:
              members: { hanako: {} }
              groups: { "@csirt": [hanako] }
              roles: { "@csirt": "@csirt", "@dba": "@nobody" }
            """);
    assertThat(
            ConfigurationReader.read(path, new TreeMap<>()).problems().stream()
                .map(problem -> problem.message()))
        .anyMatch(message -> message.equals("\"@csirt\" is a group here already"))
        .anyMatch(message -> message.contains("@nobody"))
        .hasSize(2);
  }
}
