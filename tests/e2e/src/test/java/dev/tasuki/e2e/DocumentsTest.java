package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the documents show is what works. */
final class DocumentsTest {
  private static final Path EXAMPLES = TestingTasuki.home().resolve("docs/examples");
  private static final Pattern RUNBOOK = Pattern.compile("(?ms)^runbook: (\\S+).*");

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

  /** No shipped runbook extends the skeletons for OpenTofu and Ansible, so these check them. */
  @Test
  void theExamplesWithPreviewsPassTheirTests() {
    Cli.Said said = Cli.run(List.of("test", EXAMPLES.resolve("previews").toString()));

    assertThat(said.text()).contains("10 cases, all passed");
    assertThat(said.code()).isZero();
  }

  /** A runbook is checked as reviewed, with the systems that its page declares first, if any. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/reference/language.md",
        "docs/write/aws.md",
        "docs/write/aws-actions.md",
        "docs/write/fake-aws.md",
        "docs/write/git.md",
        "docs/write/http.md",
        "docs/write/kubernetes.md",
        "docs/write/nightly.md",
        "docs/write/probes.md",
        "docs/write/rings.md",
        "docs/write/schedules.md",
        "docs/write/testing-runbooks.md"
      })
  void theRunbooksThatAPageShowsCheckWithoutAnyProblem(String path, @TempDir Path folder)
      throws Exception {
    List<String> blocks = MarkdownPage.of(path).blocks("yaml");
    List<SourceText> files =
        blocks.stream()
            .map(block -> block.replace("\ndraft: true\n", "\n"))
            .flatMap(block -> RUNBOOK.matcher(block).results())
            .map(file -> new SourceText(file.group(1) + ".yaml", file.group()))
            .toList();
    assertThat(files).isNotEmpty();
    assertThat(SingleFiles.check(files, List.of(), systemsIn(blocks.getFirst(), folder))).isEmpty();
  }

  private static Optional<TasukiConfiguration> systemsIn(String block, Path folder)
      throws IOException {
    if (!block.startsWith("systems:")) {
      return Optional.empty();
    }
    var settings =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), block), new TreeMap<>());
    assertThat(settings.problems()).isEmpty();
    return settings.configuration();
  }

  @ParameterizedTest
  @ValueSource(strings = {"first-runbook.md", "first-runbook.ja.md"})
  void theFirstRunbookIsTheExampleAndItsTestChecks(String page) throws Exception {
    List<String> blocks =
        Pattern.compile("```yaml\\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(TestingTasuki.home().resolve("docs/start").resolve(page)))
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
  void theReadmeShowsTheRunbookOfItsRecording() throws Exception {
    String example = Files.readString(TestingTasuki.home().resolve("tools/recording/refund.yaml"));
    assertThat(Files.readString(TestingTasuki.home().resolve("README.md"))).contains(example);
  }
}
