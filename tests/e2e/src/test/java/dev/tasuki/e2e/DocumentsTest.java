package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.values.yaml.SourceText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the documents show is what works. */
final class DocumentsTest {
  private static final Path EXAMPLES = SharedSandbox.home().resolve("docs/examples");

  @Test
  void theExamplesCheckWithoutAnyProblem() {
    var settings =
        ConfigurationReader.read(EXAMPLES.resolve("scripts/tasuki.yml"), new TreeMap<>());
    assertThat(settings.problems()).isEmpty();
    Library library =
        Library.withSettings(
            List.of(EXAMPLES),
            Library.catalogueOf(settings.configuration()),
            settings.configuration());
    assertThat(library.problems()).isEmpty();
    assertThat(library.find("node-drain")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/reference/language.md", "docs/write/git.md"})
  void theFilesThatAPageShowsCheckWithoutAnyProblem(String path) throws Exception {
    String page = Files.readString(SharedSandbox.home().resolve(path));
    List<SourceText> files =
        Pattern.compile("```yaml\\n(runbook: (\\S+)\\n.*?)```", Pattern.DOTALL)
            .matcher(page)
            .results()
            .map(file -> new SourceText(file.group(2) + ".yaml", file.group(1)))
            .toList();
    assertThat(files).isNotEmpty();
    assertThat(SingleFiles.check(files, List.of(), Optional.empty())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"first-runbook.md", "first-runbook.ja.md"})
  void theFirstRunbookIsTheExampleAndItsTestChecks(String page) throws Exception {
    List<String> blocks =
        Pattern.compile("```yaml\\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(SharedSandbox.home().resolve("docs/start").resolve(page)))
            .results()
            .map(block -> block.group(1))
            .toList();
    String runbook = String.join("", blocks.subList(0, blocks.size() - 1));
    assertThat(runbook).isEqualTo(Files.readString(EXAMPLES.resolve("node-drain.yaml")));
    List<SourceText> files =
        List.of(
            new SourceText("node-drain.yaml", runbook),
            new SourceText("node-drain.test.yaml", blocks.getLast()));
    assertThat(SingleFiles.check(files, List.of(), Optional.empty())).isEmpty();
  }

  @Test
  void theReadmeShowsTheExampleAsItIs() throws Exception {
    String example = Files.readString(EXAMPLES.resolve("node-drain.yaml"));
    assertThat(Files.readString(SharedSandbox.home().resolve("README.md"))).contains(example);
  }
}
