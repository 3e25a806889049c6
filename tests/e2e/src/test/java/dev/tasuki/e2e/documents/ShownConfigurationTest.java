package dev.tasuki.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.testing.MarkdownPage.Block;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No document shows configuration for another program that no test runs. */
final class ShownConfigurationTest {
  private static final Set<String> NO_CONFIGURATION =
      Set.of("text", "markdown", "mermaid", "python");

  /** Pages whose blocks without a language are generated commands, or what a command wrote. */
  private static final Set<String> WITH_PLAIN_BLOCKS =
      Set.of("docs/reference/actions.md", "docs/write/import.md");

  /** How a runbook, a part of one, its test and a drill begin. */
  private static final Pattern OWN_FILE =
      Pattern.compile(
          "(#.*\n)* *(- id|- when|finally|runbook|parameters|triggers|steps|test|drill):");

  /** How Tasuki's answers and stored values begin. */
  private static final Pattern OWN_JSON = Pattern.compile("\\{\\s*\"(runs?|stored)\"");

  private static final Pattern TOP_LEVEL_KEY = Pattern.compile("(?m)^[\\w-]+(?=:)");

  private static final Set<RunbookError> UNREADABLE =
      Set.of(RunbookError.KEY_UNKNOWN, RunbookError.YAML_SYNTAX);

  @TempDir Path folder;

  @Test
  void everyBlockForAnotherProgramIsListed() throws IOException {
    List<Block> foreign = new ArrayList<>();
    for (Block block : blocksOfAllPages()) {
      if (isForAnotherProgram(block)) {
        foreign.add(block);
      }
    }
    foreign.removeAll(
        Stream.of(ShownConfiguration.values()).map(ShownConfiguration::block).toList());

    assertThat(foreign)
        .as("list the block in ShownConfiguration, and run it in a test; or is a key misspelt?")
        .isEmpty();
  }

  @Test
  void everyListedBlockIsUsedByATestOfEveryBuild() throws IOException {
    StringBuilder tests = new StringBuilder();
    try (Stream<Path> files =
        Files.walk(MarkdownPage.CHECKOUT.resolve("tests/e2e/src/test/java"))) {
      for (Path file : files.filter(one -> one.toString().matches(".*(Test|IT)\\.java")).toList()) {
        String source = Files.readString(file);
        if (!source.contains("\n@OnlyInLongSuite")) {
          tests.append(source.replaceAll("\\s", ""));
        }
      }
    }
    assertThat(ShownConfiguration.values())
        .allMatch(shown -> tests.indexOf("ShownConfiguration." + shown + ".") >= 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "```yaml\nwebhook: { address: x }\n```",
        "```yaml\nstarter: { replicas: 2 }\n```",
        "```yaml\n- job_name: tasuki\n```",
        "```json\n{ \"source\": [\"aws.health\"] }\n```",
        "1. Write:\n\n   ```ini\n   [Service]\n   ```",
        "~~~\nhostssl audit tasuki all scram-sha-256\n~~~",
        "```sh\nkubectl apply -f - <<EOF\nkind: Role\nEOF\n```"
      })
  void aNewBlockForAnotherProgramIsNoticed(String text) throws IOException {
    assertThat(isForAnotherProgram(new MarkdownPage("docs/new.md", text).blocks().getFirst()))
        .isTrue();
  }

  @Test
  void theHelmChartTakesEverySectionOfTasukiYmlThatAPageShows() throws IOException {
    Set<String> shown = new TreeSet<>();
    for (Block block : blocksOfAllPages()) {
      if (block.language().equals("yaml") && isTasukiYml(block)) {
        TOP_LEVEL_KEY.matcher(block.text()).results().map(MatchResult::group).forEach(shown::add);
      }
    }
    Path schema = MarkdownPage.CHECKOUT.resolve("deploy/chart/tasuki/values.schema.json");
    ShownConfiguration.yaml(Files.readString(schema))
        .at("/properties/config/properties")
        .propertyStream()
        .map(Map.Entry::getKey)
        .forEach(shown::remove);

    assertThat(shown).as("sections that values.schema.json refuses").isEmpty();
  }

  /** A Japanese page has the same blocks as its English one. */
  private static List<Block> blocksOfAllPages() throws IOException {
    return Stream.of(
            MarkdownPage.below(MarkdownPage.CHECKOUT, "docs"),
            MarkdownPage.below(MarkdownPage.CHECKOUT, "deploy"),
            MarkdownPage.below(MarkdownPage.CHECKOUT, "dist/src"),
            Stream.of("README.md", "SECURITY.md").map(MarkdownPage::of).toList())
        .flatMap(List::stream)
        .filter(page -> !page.name().endsWith(".ja.md"))
        .flatMap(page -> page.blocks().stream())
        .toList();
  }

  /** Whatever is not known to be something else. */
  private boolean isForAnotherProgram(Block block) throws IOException {
    return switch (block.language()) {
      case "" -> !WITH_PLAIN_BLOCKS.contains(block.page());
      // ActionsPageTest compares these blocks with compiled code.
      case "java" -> !block.page().equals("docs/write/actions.md");
      // These blocks show what Tasuki itself writes, and are not for users to copy.
      case "diff" -> !block.page().equals("docs/operate/updaters.md");
      case "sh", "console" -> block.text().contains("<<");
      case "json" -> !OWN_JSON.matcher(block.text()).lookingAt();
      case "yaml" ->
          !block.page().equals("docs/write/fake-aws.md")
              && !OWN_FILE.matcher(block.text()).lookingAt()
              && !isTasukiYml(block);
      default -> !NO_CONFIGURATION.contains(block.language());
    };
  }

  /** A part of a file may lack keys, but has none that Tasuki does not know. */
  private boolean isTasukiYml(Block block) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), block.text());
    return TOP_LEVEL_KEY.matcher(block.text()).find()
        && !OWN_FILE.matcher(block.text()).lookingAt()
        && ConfigurationReader.read(file, new TreeMap<>()).problems().stream()
            .noneMatch(problem -> UNREADABLE.contains(problem.code()));
  }
}
