package dev.tasuki.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.importer.markdown.SectionRoles;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ImporterTest {
  static String draft(String name, String text) {
    List<Importer.Imported> drafts = drafts(name, text);
    assertThat(drafts).hasSize(1);
    return drafts.getFirst().draft().text();
  }

  static List<Importer.Imported> drafts(String name, String text) {
    return drafts(name, text, new SectionRoles().on("local"));
  }

  private static List<Importer.Imported> drafts(String name, String text, SectionRoles roles) {
    DocumentText document =
        DocumentText.of(text.getBytes(StandardCharsets.UTF_8), Optional.empty());
    List<Importer.Imported> drafts =
        new Importer(document, name, "@sre", "local", Locale.ENGLISH).drafts("draft", _ -> roles);
    drafts.forEach(one -> assertThat(one.errors()).as(one.draft().text()).isEmpty());
    if (name.endsWith(".md")) {
      // Until its review, a draft must run no script, and a dry run would run a script.read.
      drafts.forEach(one ->
          assertThat(one.draft().text())
              .contains("\ndraft: true\n")
              .doesNotContain("action: script.read"));
      drafts.forEach(one -> assertScriptsParse(one.draft().text()));
    }
    return drafts;
  }

  /** With {@code -n}, bash reads a script and runs nothing. */
  private static void assertScriptsParse(String draft) {
    List<String> scripts =
        Pattern.compile("(?m)^( *)script: \\|\\n((?:\\1 .*\\n|\\n)++)")
            .matcher(draft)
            .results()
            .map(found -> found.group(2).stripTrailing().stripIndent())
            .toList();
    assertThat(scripts).hasSize(draft.split("action: script\\.run", -1).length - 1);
    for (String script : scripts) {
      try {
        Process bash = new ProcessBuilder("bash", "-n", "-c", script).start();
        assertThat(bash.getErrorStream()).as(script).hasContent("");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Each case is a source, then lines with + that its draft has, and with - that it has not. */
  private static Stream<String> cases(String file) throws IOException {
    return Stream.of(Files.readString(Path.of("src/test/resources/import", file)).split("\n\n"));
  }

  static Stream<String> lines() throws IOException {
    return cases("lines.txt");
  }

  static Stream<String> documents() throws IOException {
    return cases("documents.txt");
  }

  @ParameterizedTest
  @MethodSource("lines")
  void aCommandOfAJobBecomesWhatItsCaseSays(String text) {
    String job = "- name: a\n  sequence:\n    commands:\n    - exec: |-\n";
    expect(text, source -> draft("a.yaml", job + source.indent(8)));
  }

  /** In these cases, a line with a full stop stands for an empty one. */
  @ParameterizedTest
  @MethodSource("documents")
  void aDocumentBecomesWhatItsCaseSays(String text) {
    expect(text, source -> draft("a.md", source.replaceAll("(?m)^\\.$", "")));
  }

  static Stream<String> withoutRunner() throws IOException {
    return cases("without-runner.txt");
  }

  @ParameterizedTest
  @MethodSource("withoutRunner")
  void withoutARunnerOnlyWhatWorksAnywhereIsAutomated(String text) {
    expect(text, source -> drafts("a.md", source, new SectionRoles()).getFirst().draft().text());
  }

  @Test
  void theFormThatDecidesShowsItsCommandAlsoAfterALongText() {
    String draft =
        draft(
            "a.md",
            "```sh\nmake a\n```\n"
                + "Read. ".repeat(99)
                + "\n```sh\n"
                + "make b\n".repeat(90)
                + "```\n"
                + "Wait. ".repeat(99));
    assertThat(draft).contains("line6Page");
    assertThat(draft.substring(draft.indexOf("id: line6\n"), draft.indexOf("steps.line6.next")))
        .contains("make b", "choices: [run,");
  }

  @Test
  void theFormThatDecidesRepeatsTheConditionOfADividedText() {
    String draft =
        draft("a.md", "1. For a replica:\n\n" + "   Read on.\n\n".repeat(300) + "   `make wipe`\n");
    assertThat(draft.substring(draft.indexOf("id: line603\n"), draft.indexOf("steps.line603.next")))
        .contains("> 1. For a replica:", "make wipe");
  }

  @Test
  void theStepsOfALongTextAreNotSkippedWithTheCommandAfterThem() {
    String draft =
        draft(
            "a.md",
            "1. Copy the disk. "
                + "Read on. ".repeat(150)
                + "\n2. If it is full:\n\n`make clean`\n");
    assertThat(draft.substring(draft.indexOf("id: line1\n"), draft.indexOf("steps.line1.next")))
        .contains("Copy the disk.", "Do what this text asks")
        .doesNotContain("make clean");
  }

  @Test
  void aLongTaskIsNotDividedWithinACommand() {
    String command = "sitetool purge \\\n" + "  --shelf north-east \\\n".repeat(20) + "  --last\n";
    String draft = draft("a.md", "```sh\nssh shop\n" + command.repeat(4) + "```\n");
    assertThat(draft.substring(draft.indexOf("text:", draft.indexOf("id: byHand2"))))
        .matches("(?s)text: \\|-\\s+sitetool purge.*");
  }

  private static void expect(String text, UnaryOperator<String> importer) {
    List<String> expected = text.lines().filter(line -> line.matches("[-+] .*")).toList();
    String draft =
        importer.apply(
            String.join("\n", text.lines().filter(line -> !expected.contains(line)).toList()));
    // Comments repeat the line itself; they prove nothing.
    String meant = draft.replaceAll("(?m)^ *#(?! TODO).*$", "").replaceAll("\\s+", " ");
    assertThat(expected).isNotEmpty();
    for (String line : expected) {
      if (line.startsWith("+")) {
        assertThat(meant).contains(line.substring(2));
      } else {
        assertThat(meant).doesNotContain(line.substring(2));
      }
    }
  }

  @Test
  void aCredentialIsNowhereInTheDraft() {
    String draft =
        draft(
            "a.md",
            """
            Log in with password=hunter2

            ```sh
            export API_TOKEN="hunter2"
            aws rds modify-db-instance --db-instance-identifier a --master-user-password hunter2
            curl -H "Authorization: Bearer hunter2" https://me:hunter2@host.test/
            ```
            """);
    assertThat(draft)
        .doesNotContain("hunter2")
        .contains(
            "--master-user-password \"${RUN4_CREDENTIAL}\"",
            "Fill this in: API_TOKEN is a credential");
  }

  @Test
  void nothingThatADocumentSaysBecomesAnExpression() {
    String draft =
        draft(
            "a.md",
            "# ${run.id}\n\n    kubectl annotate node a --overwrite 'b=${run.id} \uE000now\uE001'\n");
    assertThat(draft)
        .contains(
            "title: \"$${run.id}\"",
            "gate: \"kubectl annotate node a --overwrite 'b=$${run.id} now'");
  }

  @Test
  void spacesThatAWikiLeavesChangeNothing() {
    String plain = "---\ntitle: Nodes\n---\n## Look\n\n`kubectl cordon a`\n";
    assertThat(draft("a.md", plain.replace(' ', '\u00A0').replace("\n", " \n")))
        .isEqualTo(draft("a.md", plain))
        .contains("title: Nodes\n", "kubernetes.cordon");
  }

  @Test
  void aLongTaskIsDividedAndLosesNoLine() {
    String script = "DELETE FROM sessions WHERE region = 7;\n".repeat(100);
    String draft = draft("a.md", "```sql\n" + script + "```\n");
    int decides = draft.indexOf("id: line2\n");
    int task = draft.indexOf("id: byHand\n");
    assertThat(List.of(draft.substring(0, decides), draft.substring(task)))
        .allSatisfy(pages ->
            assertThat(pages.lines().filter(line -> line.matches(" +DELETE FROM .*7;")))
                .hasSize(100));
  }

  @Test
  void anAutomationAsTheCliPrintsItIsReadWithItsTypes() {
    String content =
        """
        {"schemaVersion": "0.3",
        \t"parameters": {"Ids": {"type": "StringList"}, "Hard": {"type": "Boolean", "default": false},
           "Note": {"type": "String", "allowedPattern": "^(?!x).*$"}},
         "mainSteps": [{"name": "stop", "action": "aws:executeAwsApi", "inputs":
           {"Service": "ec2", "Api": "StopInstances", "InstanceIds": ["{{Ids}}"], "Force": "{{Hard}}"}},
          {"name": "ok", "action": "aws:approve", "inputs": {"Message": "{{Note}}"}},
          {"name": "rest", "action": "aws:sleep", "inputs": {"Duration": "PT2M"}}]}
        """;
    String escaped = content.replace("\"", "\\\"").replace("\n", "\\n").replace("\t", "\\t");
    assertThat(draft("a.json", "{\"Name\": \"a\", \"Content\": \"" + escaped + "\"}"))
        .contains(
            "params: { instanceIds: \"${params.ids}\", force: \"${params.hard}\" }",
            "hard: { type: bool, default: false }",
            "Its pattern was left out",
            "assert: steps.ok.goOn",
            "wait: 120s");
  }

  @Test
  void aCommandWithATimeoutAndASleepWithAParameterAreTypedSteps() {
    String draft =
        draft(
            "a.yaml",
            """
            schemaVersion: "0.3"
            parameters: { Pause: { type: String, default: PT5M } }
            mainSteps:
              - name: patch
                action: aws:runCommand
                inputs: { DocumentName: Patch, InstanceIds: [i-1], TimeoutSeconds: 3600 }
              - { name: rest, action: "aws:sleep", inputs: { Duration: "{{ Pause }}" } }
            """);
    assertThat(draft)
        .contains(
            "aws.ssm.run-command", "${duration((params.pause).replace('PT', '').lowerAscii())}")
        .doesNotContain("people.task");
  }

  @Test
  void aCommandOfThousandsOfWordsIsLeftToAResponder() {
    assertThat(draft("a.md", "```sh\nprune" + " file".repeat(6000) + " --now\n```\n"))
        .contains("is too long", "--now");
  }

  @Test
  void aFunctionIsInvokedOnceAndCodeThatCannotBeCarriedOverStaysManual() {
    String draft =
        draft(
            "a.yaml",
            """
            schemaVersion: "0.3"
            parameters: { Ids: { type: StringList }, Count: { type: Integer } }
            mainSteps:
              - name: call
                action: aws:invokeLambdaFunction
                inputs: { FunctionName: sweep, InputPayload: { ids: "{{Ids}}", most: "{{Count}}" } }
              - name: page
                action: aws:executeScript
                inputs:
                  Runtime: python3.11
                  Handler: main
                  InputPayload: { found: "{{ call.Payload }}" }
                  Script: "def main(token, _): return dict(NextToken=token)"
              - name: packed
                action: aws:executeScript
                inputs: { Runtime: python3.11, Handler: a.main, Attachment: a.zip }
            """);
    assertThat(draft)
        .containsSubsequence(
            "target: account",
            "\"total_max_attempts\": 1",
            "{\"ids\": os.environ[\"IDS\"].splitlines(), \"most\": int(os.environ[\"COUNT\"])}",
            "PAYLOAD: \"${steps.call.outputs.payload}\"",
            "NextToken=token",
            "it reads the file \"a.zip\"");
  }

  @Test
  void aJumpBackEndsTheRunAndABranchThatCannotBeReadIsAsked() {
    String draft =
        draft(
            "a.yaml",
            """
            schemaVersion: "0.3"
            mainSteps:
              - { name: rest, action: "aws:sleep", inputs: { Duration: PT5S } }
              - name: again
                action: aws:branch
                inputs:
                  Choices: [{ NextStep: rest, Variable: "{{ global:DATE }}", Contains: "12" }]
              - { name: last, action: "aws:sleep", inputs: { Duration: PT9S } }
            """);
    assertThat(draft)
        .containsSubsequence(
            "choices: [rest, last]", "steps.again.next == \"rest\"", "handed-over", "wait: 9s");
  }

  @Test
  void everyTextThatTheCodeNamesExistsInBothLanguages() throws IOException {
    Pattern key = Pattern.compile("(?:text|Exception)\\(\\s*\"(\\w+(?:\\.\\w+)+)\"");
    try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/tasuki/cli/importer"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        for (String one :
            key.matcher(Files.readString(file)).results().map(found -> found.group(1)).toList()) {
          assertThat(Text.of(one, "a", "b", "c", "d").in(Locale.JAPANESE))
              .isNotEqualTo(Text.of(one, "a", "b", "c", "d").in(Locale.ENGLISH));
        }
      }
    }
  }
}
