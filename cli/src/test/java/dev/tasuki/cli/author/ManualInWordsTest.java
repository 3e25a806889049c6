package dev.tasuki.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.cli.CommandRun;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who pastes a manual into a shell runs its commands, and nothing that is only to be read. */
class ManualInWordsTest {
  private static final String RUNBOOK =
      """
      runbook: aside
      title: Set a node aside
      category: node
      owner: "@sre"
      target: cluster
      parameters:
        selector: { type: text, default: "a\\nreboot", description: Which pods }
      steps:
        - id: aside
          action: kubernetes.cordon
          with: { node: n1 }
          undo:
            - id: back
              action: kubernetes.list
              with: { kind: Pod, selector: "${params.selector}" }
        - id: say
          action: slack.post
          with: { channel: C0123456789, text: "Set aside.\\nreboot" }
      """;

  @TempDir private Path folder;

  private String manual(Map<String, String> environment) throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("own")).resolve("aside.yaml"), RUNBOOK);
    Path config =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "runbooks: [own]\nshipped: []\n" + LocalCommandsTest.PEOPLE);
    CommandRun run =
        CommandRun.of(environment, "describe", "aside", "--manual", "--config", config.toString());
    assertThat(run.code).as(run.out + run.err).isZero();
    return run.out;
  }

  @Test
  void wordsAndWhatTakesAChangeBackAreCommentsInEveryLine() throws IOException {
    String manual = manual(Map.of());
    assertThat(manual).contains("# Post to C0123456789 in Slack: 'Set aside.", "# kubectl get ");
    assertThat(manual.lines().filter(line -> !line.isEmpty() && !line.startsWith("#")))
        .containsExactly("kubectl cordon n1");
  }

  @Test
  void wordsAreInTheLanguageOfTheReader() throws IOException {
    assertThat(manual(Map.of("LANG", "ja_JP.UTF-8")))
        .contains("# Slack の C0123456789 に投稿する: 'Set aside.", "\nkubectl cordon n1\n");
  }

  @Test
  void allWordsOfTheCatalogueHaveJapaneseOnes() {

    assertThat(StandardCatalogue.get().all().stream().flatMap(action -> action.manual().stream()))
        .filteredOn(line -> !Character.isLowerCase(line.charAt(0)))
        .hasSizeGreaterThan(10)
        .map(line -> Text.ofContract(line).in(Locale.JAPANESE).replaceAll("\\$\\{[^}]*}", "1"))
        .allSatisfy(line -> assertThat(line).doesNotContainPattern("\\b[a-z]"));
  }
}
