package dev.tasuki.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever a document looks like, a responder sees all of it, and decides about each change. */
class DocumentCoverageTest {
  /** Each {@code @} becomes a word that stands nowhere else. */
  private static final List<String> BLOCKS =
      List.of(
          "# @",
          "## 1. @",
          "### @",
          "＃＃　@",
          "@\n---",
          "Never do @.",
          "@ & <@> ".repeat(150),
          "1. @\n2. @",
          "- `make @`",
          "$ make @",
          "    make @\n    @",
          "| @ | @ |\n| - | - |\n| @ | @ |",
          "```sh title=@\n# @\nmake @\n\nmake @ # @\n# @\n```",
          "```\n$ make @\n@ @\n```",
          "> ```sh\n> make @\n> ```",
          "1. @\n   ~~~bash\n   cd @\n   ~~~",
          "```yaml\n@: @\n```",
          "```sql\nDROP TABLE @;\n```",
          "```sh\nssh @\nrm @\nexit\n```",
          "```sh\nA=$(make @)\n```",
          "```sh\nexport B=$A/@\nrm <@> $B $C\n```",
          "```sh\ncat <<EOF\n# @\nEOF\n```",
          "```sh\n@ '@",
          "=== \"@\"\n\n    ```sh\n    make @\n    ```",
          "!!! warning \"@\"\n    @",
          "<details>@</details>",
          "```sh\nkubectl -n a delete pod @\n```",
          "<!-- hidden -->",
          "<!-- @ --> @");

  static IntStream seeds() {
    return IntStream.range(0, 40);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyWordIsShownOrListedAndNothingChangesUnasked(int seed) {
    Random random = new Random(seed);
    String blocks =
        random
            .ints(12, 0, BLOCKS.size())
            .mapToObj(i -> BLOCKS.get(i) + (random.nextInt(4) == 0 ? "\n" : "\n\n"))
            .collect(Collectors.joining());
    String document = Pattern.compile("@").matcher(blocks).replaceAll(at -> "w" + at.start() + "z");

    String draft = ImporterTest.draft("a.md", document);

    List<String> forms = new ArrayList<>();
    walk(
        YamlReader.read(new SourceText("a.yaml", draft), new Problems()).orElseThrow(),
        false,
        forms);
    String shown = String.join("", forms);
    assertThat(Pattern.compile("w\\d+z").matcher(document).results().map(MatchResult::group))
        .as(document)
        .allMatch(shown::contains);
    List<String> lines = document.lines().toList();
    assertThat(IntStream.range(0, lines.size()).filter(i -> lines.get(i).contains("hidden")))
        .allMatch(
            i -> draft.contains("# Left out: Line " + (i + 1) + ",") || shown.contains("hidden"));
    assertThat(forms).allMatch(text -> text.replaceAll("[&<>]", "&amp;").length() <= 2600);
  }

  private static void walk(YamlNode node, boolean chosen, List<String> forms) {
    if (node instanceof YamlNode.Listing list) {
      list.items().forEach(item -> walk(item, chosen, forms));
    } else if (node instanceof YamlNode.Mapping step) {
      boolean asked = chosen || text(step, "when").matches(".*\\.next == '(run|manual)'");
      assertThat(asked || text(step, "action").isEmpty()).as(text(step, "id")).isTrue();
      for (var entry : step.entries()) {
        if (entry.name().equals("ask") && entry.value() instanceof YamlNode.Mapping form) {
          forms.add(text(form, "text"));
        }
        walk(entry.value(), asked, forms);
      }
    }
  }

  private static String text(YamlNode.Mapping mapping, String key) {
    return mapping.entries().stream()
        .filter(entry -> entry.name().equals(key))
        .map(entry -> ((YamlNode.Scalar) entry.value()).text())
        .findFirst()
        .orElse("");
  }
}
