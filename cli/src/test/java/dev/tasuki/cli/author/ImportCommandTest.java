package dev.tasuki.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportCommandTest {
  private static final Path SAMPLES = Path.of("src/test/resources/import");

  @TempDir Path folder;

  private CommandRun run(Path file, String... more) {
    Stream<String> command =
        Stream.of("import", file.toString(), "--id=draft", "--folder=" + folder);
    return CommandRun.of(Map.of(), Stream.concat(command, Stream.of(more)).toArray(String[]::new));
  }

  private String draft() throws IOException {
    return Files.readString(folder.resolve("draft.yaml"));
  }

  private static Path expected(String sample) {
    return SAMPLES.resolve(sample.replaceFirst("\\..*", ".draft"));
  }

  /** {@code -Dtasuki.write-docs=true} writes the expected drafts anew. */
  @ParameterizedTest
  @ValueSource(strings = {"node.md", "database.md", "resize.yaml", "patch.yaml"})
  void aDocumentBecomesItsDraftWhichChecksAndIsFormatted(String sample) throws IOException {
    CommandRun run = run(SAMPLES.resolve(sample));
    assertThat(run.code).as(run.out + run.err).isZero();
    if (Boolean.getBoolean("tasuki.write-docs")) {
      Files.writeString(expected(sample), draft());
    }
    assertThat(draft()).isEqualTo(Files.readString(expected(sample)));
    String checked = CommandRun.of(Map.of(), "check", folder.toString()).out;
    assertThat(checked.contains("TSK309")).isEqualTo(sample.endsWith(".md"));
    assertThat(checked.replace("warning[TSK309]", "")).doesNotContain("TSK");
    assertThat(CommandRun.of(Map.of(), "fmt", "--check", folder.toString()).code).isZero();
    assertThat(run.out.lines().filter(line -> line.matches(".*draft\\.yaml:\\d+: .*")))
        .hasSameSizeAs(draft().lines().filter(line -> line.contains("# TODO: ")).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "windows-31j,false",
    "EUC-JP,false",
    "ISO-2022-JP,false",
    "UTF-8,true",
    "UTF-16LE,true"
  })
  void aJapaneseDocumentOfWindowsGivesTheSameDraft(String encoding, boolean marked)
      throws IOException {
    String text = (marked ? "\uFEFF" : "") + Files.readString(SAMPLES.resolve("database.md"));
    Path file = folder.resolve("database.md");
    Files.writeString(file, text.replace("\n", "\r\n"), Charset.forName(encoding));
    CommandRun unnamed = run(file);
    if (marked) {
      assertThat(unnamed.code).isZero();
    } else {
      assertThat(unnamed.code).isEqualTo(1);
      assertThat(unnamed.err).contains("not valid UTF-8", "--encoding");
      assertThat(run(file, "--encoding", encoding).code).isZero();
    }
    assertThat(draft()).isEqualTo(Files.readString(expected("database.md")));
  }

  @Test
  void anEncodingThatCannotBeRecognizedHasToBeNamed() throws IOException {
    Path file = folder.resolve("a.md");
    Files.writeString(file, "# Rétablir\n\n    kubectl get nodes\n", StandardCharsets.ISO_8859_1);
    assertThat(run(file).err).contains("--encoding");
    assertThat(run(file, "--encoding=latin-99").code).isEqualTo(2);
    assertThat(run(file, "--encoding=windows-1252").code).isZero();
    assertThat(draft()).contains("title: Rétablir");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.md   | <!-- nothing -->                             | no commands and no steps
          a.yml  | "- hosts: all~  tasks: []"                   | its format is Ansible
          a.rst  | Restart                                      | its format is reStructuredText
          a.txt  | "= Restart~~[source,sh]"                     | its format is AsciiDoc
          a.md   | "h1. Restart~{code}"                         | its format is Confluence
          a      | <!DOCTYPE html>                              | its format is HTML
          a.json | {"schemaVersion": "2.2", "mainSteps": []}    | its schemaVersion is "2.2"
          a.json | {"schemaVersion": "0.3",                     | line 1:
          a.yaml | [1, 2]                                       | expected an Automation document
          a.yaml | "schemaVersion: 0.3~mainSteps: [a]"          | needs a name
          a.yaml | "schemaVersion: 0.3~mainSteps: [{name: a, nextStep: b}]" | the step "b", which it does not have
          """)
  void whatCannotBeImportedIsSaidAndNothingIsWritten(String name, String text, String said)
      throws IOException {
    String content = text.replaceAll("^\"|\"$", "").replace('~', '\n');
    CommandRun run = run(Files.writeString(folder.resolve(name), content));
    assertThat(run.code).isEqualTo(1);
    assertThat(run.err).contains(said);
    assertThat(folder.resolve("draft.yaml")).doesNotExist();
  }

  @Test
  void aFileThatIsThereIsKept() throws IOException {
    Files.writeString(folder.resolve("draft.yaml"), "mine");
    assertThat(run(SAMPLES.resolve("node.md")).err).contains("already exists");
    assertThat(draft()).isEqualTo("mine");
  }

  @Test
  void theIdIsMadeOfTheNameOfTheFile() throws IOException {
    Path file = Files.writeString(folder.resolve("01_KubeAPIDown.md"), "    kubectl get nodes\n");
    CommandRun.of(Map.of(), "import", file.toString(), "--owner=@dba", "--folder=" + folder);
    assertThat(folder.resolve("kube-api-down.yaml")).content().contains("owner: \"@dba\"");
  }

  @Test
  void theManualShowsWhatComesOut() throws IOException {
    Pattern block = Pattern.compile("(?sm)^````\\w+\\n(.*?)^````$");
    var blocks =
        block
            .matcher(Files.readString(Path.of("../docs/write/import.md")))
            .results()
            .map(one -> one.group(1))
            .toList();
    Path file = Files.writeString(folder.resolve("restart.md"), blocks.getFirst());
    CommandRun.of(
        Map.of(), "import", file.toString(), "--owner=platform-sre", "--folder=" + folder);
    assertThat(folder.resolve("restart.yaml")).content().contains(blocks.get(1));
  }

  @Test
  void aSectionOfTextIsOneFormAndTheSummarySaysHowToGetScriptsAndUndos() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("a.md"),
            "# Cache\n## When\nSearch is stale.\n## Steps\n```sh\nappctl stop\n```\n## Rollback\n```sh\nappctl start\n```\n");

    assertThat(run(file).out).contains("For scripts in place of manual tasks", "--omit");
    assertThat(draft())
        .containsSubsequence("Search is stale.", "a case that has not occurred", "appctl stop")
        .contains("Rollback\" needed now?")
        .doesNotContain("When\" needed now?");
    Files.delete(folder.resolve("draft.yaml"));
    assertThat(run(file, "--runner=undeclared").out)
        .contains("scripts: 2", "--omit")
        .doesNotContain("For scripts in place of manual tasks");
  }

  private Path environments() throws IOException {
    return Files.writeString(
        folder.resolve("index.md"),
        "# Reset\n## Prepare\n`make a`\n\n`make b`\n## Staging\n`make c`\n## Production\n`make d`\n## Restore\n`make e`\n## History\nOld.\n");
  }

  @Test
  void theAuthorSaysWhatTheSectionsAreByOptionsOrInATerminal() throws IOException {
    assertThat(
            run(
                    environments(),
                    "--sequence=prepare",
                    "--choice=Staging",
                    "--choice=8",
                    "--separate=Restore",
                    "--omit=History",
                    "--runner=app-hosts")
                .out)
        .contains("Left out: Line 12, the section \"History\"", "\"Restore\", which has a draft");
    assertThat(draft())
        .containsSubsequence("make b", "option == '1'", "make c", "option == '2'", "make d")
        .contains("runner: app-hosts")
        .doesNotContain("needed", "make e", "Old.");
    assertThat(folder.resolve("draft-restore.yaml")).content().contains("make a", "make e");

    Path typed = folder.resolve("typed");
    CommandRun.answering(
        List.of("2", "9", "3", "3", "4", "5", "App hosts!", "app-hosts"),
        Map.of(),
        "import",
        environments().toString(),
        "--id=draft",
        "--folder=" + typed);
    assertThat(typed.resolve("draft.yaml")).hasContent(draft());
  }

  @Test
  void withoutTheAuthorsWordTheRunAsksBeforeASection() throws IOException {
    assertThat(run(environments(), "--omit=Nowhere").err).contains("no section \"Nowhere\"");
    assertThat(run(environments()).code).isZero();
    assertThat(draft())
        .containsSubsequence("when: steps.section2.needed", "make a")
        .contains("--runner")
        .doesNotContain("script.run");
  }
}
