package dev.tasuki.runbook.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A form that asks a group in which nobody is. */
final class FormsAnswerableTest {
  private static final String PEOPLE =
      """
      people:
        members: { hanako: {} }
        groups:
          "@csirt": [hanako]
          "@empty": []
      clusters:
        prod-a: { owner: "@csirt" }
      """;

  @TempDir Path folder;

  private List<Problem> problems(String who) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), PEOPLE);
    TasukiConfiguration read =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    String runbook =
        """
        runbook: sample
        title: A sample
        category: incident
        owner: "@csirt"
        target: cluster
        steps:
          - steps:
              - id: make
                ask: { text: Who are you?, who: [WHO] }
        """;
    return FilesChecker.check(
            List.of(List.of(new SourceText("runbook.yaml", runbook.replace("WHO", who)))),
            StandardCatalogue.get(),
            Optional.of(read))
        .problems();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "\"@ghosts\"; \"@ghosts\"; ask another group",
        "\"@empty\"; \"@empty\"; ask another group",
        "\"@csrit\"; \"@csrit\"; did you mean \"@csirt\"?",
        "\"@ghosts\", \"@empty\"; \"@ghosts\" or \"@empty\"; ask another group"
      })
  void aFormThatNobodyCanAnswerIsToldWithItsGroups(String who, String named, String hint)
      throws IOException {
    assertThat(problems(who))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.code().id()).isEqualTo("TSK219");
          assertThat(problem.message())
              .isEqualTo("nobody can answer this form: nobody is in the group " + named);
          assertThat(problem.hint().orElseThrow()).startsWith(hint);
          assertThat(problem.place().line()).isEqualTo(9);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"@csirt\"", "\"@ghosts\", \"@csirt\"", "\"@owner\""})
  void onePersonInOneOfTheGroupsIsEnough(String who) throws IOException {
    assertThat(problems(who)).isEmpty();
  }

  @Test
  void withoutAConfigurationNobodyKnowsWhoIsThere() {
    String runbook =
        """
        runbook: sample
        title: A sample
        category: incident
        owner: "@csirt"
        target: cluster
        steps:
          - id: make
            ask: { text: Who are you?, who: ["@ghosts"] }
        """;
    assertThat(
            RunbookChecker.check(new SourceText("runbook.yaml", runbook), StandardCatalogue.get())
                .problems())
        .isEmpty();
  }
}
