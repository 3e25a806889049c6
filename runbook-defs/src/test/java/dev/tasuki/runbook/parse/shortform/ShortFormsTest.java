package dev.tasuki.runbook.parse.shortform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.format.Formatter;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ShortFormsTest {

  private static final Path FIXTURES = Path.of("src/test/resources/runbooks");

  private static final String ONE_COMMAND =
      """
      runbook: restart-app
      runner: local
      steps:
        - gate: Restart the app?
          script.run: systemctl restart app
          undo: { none: It is the same app. }
      """;

  static List<Path> twins() throws IOException {
    try (Stream<Path> folders = Files.list(FIXTURES.resolve("short"))) {
      return folders.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("twins")
  void aShortRunbookIsTheSameAsItsLongTwin(Path folder) throws IOException {
    assertThat(Json.write(pinned(sources(folder.resolve("short")))))
        .isEqualTo(Json.write(pinned(sources(folder.resolve("long")))));
  }

  @ParameterizedTest
  @MethodSource("twins")
  void formattingKeepsShortFormsShort(Path folder) throws IOException {
    for (SourceText source : sources(folder.resolve("short"))) {
      assertThat(Formatter.format(source, new Problems())).contains(source.content());
    }
  }

  @Test
  void shippedFilesHaveNothingToExpand() throws IOException {
    List<SourceText> all = new ArrayList<>(sources(Path.of("library")));
    all.addAll(sources(FIXTURES.resolve("valid")));
    assertThat(all).hasSizeGreaterThan(500);
    for (SourceText source : all) {
      YamlFile file = YamlFile.read(source);
      assertThat(ShortForms.expanded(file)).as(source.file()).isEqualTo(file);
    }
  }

  /**
   * The digest was recorded before there were short forms. Approvals and grants are bound to it.
   */
  @Test
  void aLongRunbookKeepsItsDigestAndItsUndoInheritsNothing() throws IOException {
    PinnedRunbook runbook = pinned(sources(FIXTURES.resolve("released")));

    // Two of its scripts have a pipeline, whose first command now counts too.
    List<String> parts = List.of(Json.write(runbook).split("\"interpreter\":\"strict-sh\",", -1));

    assertThat(parts).hasSize(3);
    assertThat(Json.digestOfText(String.join("", parts)))
        .isEqualTo("sha256:0565262548b3dcdad730eefdba27429e07d36bf780d9df0a16a35d846d7b0f25");
  }

  @Test
  void oneCommandNeedsSixLines() {
    PinnedRunbook runbook = pinned(texts(ONE_COMMAND));

    assertThat(runbook.definition().title()).isEqualTo("restart-app");
    assertThat(runbook.definition().cover().locks()).containsExactly(new Template("restart-app"));
    assertThat(runbook.definition().body().getFirst().steps().getFirst().name())
        .isEqualTo("restartApp");
  }

  @Test
  void aRunbookThatNeedsNoLockGetsNone() {
    String reversible =
        """
        runbook: cordon
        target: cluster
        steps:
          - { id: aside, kubernetes.cordon: { node: n1 } }
        """;

    assertThat(pinned(texts(reversible)).definition().cover().allLocks()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "None.", "none needed", "Restore the backup.", "不要です", "false"})
  void anUndoInWordsIsNeverRunAsACommand(String undo) {
    assertThat(problems(ONE_COMMAND.replace("{ none: It is the same app. }", undo)))
        .anyMatch(problem -> problem.startsWith("6:11 \"undo\" is "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          env: { A: "${params.b}" }   | script.read: a                               | 3:21 | "b"
          env: { PATH: x }            | script.read: a                               | 3:8  | is reserved
          env: [a]                    | script.read: a                               | 3:6  | a list
          namespace: Not A Name       | script.read: a                               | 3:12 | namespace
          summary: s                  | script.raed: { script: a }                   | 5:7  | script.raed
          summary: s                  | script.read: a, script.run: b                | 5:23 | "script.read" and "script.run"
          summary: s                  | script.read: a, with: { script: b }          | 5:7  | given both
          summary: s                  | script.read: a, succeeds-within: soon        | 5:40 | soon
          summary: s                  | script.hosts: , succeeds-within: 1m          | 5:23 | repeats a "script.read"
          summary: s                  | script.read: a, runer: b                     | 5:23 | "runner"
          summary: s                  | script.read: a, runner: null                 | 5:7  | runner
          summary: s                  | wait: 1m, host: a                            | 5:17 | no script here takes it
          summary: s                  | script.read: a, verify: { none: " " }        | 5:39 | gives no reason
          summary: s                  | kubernetes.list: { kind: Node }              | 1:10 | has no "target"
          summary: s                  | runner: local, script.read: kubectl get pods | 1:10 | calls kubectl
          temporary: A pause          | script.read: a                               | 1:1  | has no "owner"
          """)
  void aMistakeIsReportedOnceWhereItIsWritten(String top, String step, String at, String words) {
    String text =
        "runbook: a\nrunner: r\n%s\nsteps:\n  - { %s }\n  - script.read: b\n  - script.read: c\n"
            .formatted(top, step);

    assertThat(problems(text))
        .singleElement()
        .satisfies(problem -> assertThat(problem).startsWith(at + " ").contains(words));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "steps: [{ kubernetes.list: { kind: Node } }, { kubernetes.list: { kind: Pod } }]",
        "steps: [{ id: look, run: nodes }]",
        "lock: a\nguards: [up]\nsteps: [{ gate: Go?, runner: r, script.run: a, undo: b }]"
      })
  void aMissingTargetIsOneErrorWhereverItIsNeeded(String body) {
    String read = "steps:\n  - { id: all, evidence: Nodes, kubernetes.list: { kind: Node } }\n";
    String guard = "guard: up\n" + read + "  - { assert: size(steps.all.items) > 0, message: No. }";

    assertThat(problems("runbook: a\n" + body, "block: nodes\n" + read, guard))
        .singleElement()
        .asString()
        .contains("has no \"target\"", "write \"target: cluster\"");
  }

  @Test
  void aWaiverReplacesTheWaitForNothing() {
    String change =
        """
        runbook: restart
        target: cluster
        steps:
          - id: restart
            gate: Restart?
            kubernetes.rollout: { op: restart, kind: Deployment, namespace: shop, name: api }
            undo: { none: The pods are the same. }
        """;
    String placeholder = "  - { kubernetes.list: { kind: Node }, until: 'true', within: 1m }\n";

    assertThat(problems(change)).singleElement().asString().contains("nothing waits");
    assertThat(problems(change + "    verify: { none: It has no health check. }\n")).isEmpty();
    assertThat(problems(change + placeholder)).singleElement().asString().contains("always true");
    assertThat(check(texts(change + placeholder)).runbooks()).containsKey("restart");
  }

  private static List<String> problems(String... files) {
    return check(texts(files)).problems().stream()
        .map(it ->
            "%d:%d %s"
                .formatted(
                    it.place().line(),
                    it.place().column(),
                    it.text().then(it.hintText()).english()))
        .toList();
  }

  private static PinnedRunbook pinned(List<SourceText> files) {
    FilesChecker.Checked checked = check(files);
    assertThat(checked.problems()).isEmpty();
    return checked.runbooks().firstEntry().getValue().pin();
  }

  private static FilesChecker.Checked check(List<SourceText> files) {
    return FilesChecker.check(List.of(files), StandardCatalogue.get());
  }

  private static List<SourceText> texts(String... files) {
    return IntStream.range(0, files.length)
        .mapToObj(i -> new SourceText(i + ".yaml", files[i]))
        .toList();
  }

  private static List<SourceText> sources(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".yaml"))
          .sorted()
          .map(file -> SourceText.read(file, new Problems()).orElseThrow())
          .toList();
    }
  }
}
