package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.trigger.AlertFields;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LibraryTest {
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());

  private static CheckedRunbook nodeReplace() {
    return SHIPPED.find("node-replace").orElseThrow();
  }

  @Test
  void whatIsShippedHasNoProblems() {
    assertThat(ProblemRenderer.text(SHIPPED.problems(), SHIPPED.sources())).isEmpty();
    assertThat(SHIPPED.runbooks()).containsOnlyKeys(ShippedFiles.folders().keySet());
  }

  @Test
  void thePinnedRunbookKnowsInversesAndSurvivesJsonUnchanged() {
    PinnedRunbook pinned = nodeReplace().pin();
    assertThat(pinned.actions())
        .containsKeys(
            "aws.asg.replace-instance",
            "kubernetes.cordon",
            "kubernetes.drain-node",
            "kubernetes.get",
            "kubernetes.get kind=Node",
            "kubernetes.list",
            "kubernetes.list kind=Node",
            "kubernetes.uncordon");
    String text = Json.write(pinned);
    PinnedRunbook read = Json.read(text, PinnedRunbook.class);
    assertThat(Json.write(read)).isEqualTo(text);
    assertThat(read.digest()).isEqualTo(pinned.digest());
  }

  private static SortedMap<String, Object> alert(String name, Map<String, String> annotations) {
    return AlertFields.of(
        "alertmanager",
        Map.of("alertname", name, "node", "n1"),
        annotations,
        new AlertPlace("", "", "prod-a", List.of()));
  }

  @Test
  void anAlertFillsTargetAndParameters() {
    List<TriggerMatcher.Match> matches =
        TriggerMatcher.match(
                nodeReplace().definition(),
                "alertmanager",
                alert("KubeNodeNotReady", Map.of("tasuki_patience", "10s")))
            .matches();
    assertThat(matches)
        .containsExactly(
            new TriggerMatcher.Match(
                "prod-a",
                new TreeMap<>(Map.of("node", "n1", "patience", "10s")),
                TriggerStart.EXECUTE,
                matches.getFirst().with()));
    assertThat(
            ParameterValues.check(nodeReplace().definition(), matches.getFirst().parameters())
                .values())
        .isEqualTo(Map.of("node", "n1", "patience", "PT10S", "steady", "PT5M"));
  }

  @Test
  void aTriggerForWhatStartsNothingElseIsAskedByItself() {
    var triage =
        RunbookChecker.check(
                new SourceText(
                    "triage.yaml",
                    """
                    runbook: triage
                    title: Look at it
                    category: triage
                    owner: "@sre"
                    target: cluster
                    triggers:
                      - { source: alertmanager, otherwise: true, target: "${alert.cluster}" }
                    steps:
                      - finish: { outcome: no-action, message: Seen. }
                    """),
                StandardCatalogue.get())
            .runbook()
            .orElseThrow()
            .definition();
    var alert = alert("Watchdog", Map.of());
    assertThat(TriggerMatcher.match(triage, "alertmanager", alert, false).matches()).isEmpty();
    assertThat(TriggerMatcher.match(triage, "alertmanager", alert, true).matches()).hasSize(1);
  }

  @Test
  void anotherAlertOrOneWithoutANameMatchesNothing() {
    assertThat(
            TriggerMatcher.match(
                    nodeReplace().definition(), "alertmanager", alert("Watchdog", Map.of()))
                .matches())
        .isEmpty();
    assertThat(
            TriggerMatcher.match(
                    nodeReplace().definition(), "datadog", alert("KubeJobFailed", Map.of()))
                .matches())
        .isEmpty();
    assertThat(
            TriggerMatcher.match(nodeReplace().definition(), "alertmanager", new TreeMap<>())
                .matches())
        .isEmpty();
  }

  @Test
  void aFolderHidesTheShippedRunbookAndABrokenFileIsLeftOut(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("mine.yaml"),
        """
        runbook: node-replace
        title: Mine
        category: node
        owner: "@sre"
        target: none
        steps:
          - finish: { outcome: done, message: Done. }
        """);
    Files.writeString(folder.resolve("broken.yaml"), "runbook: broken\n");
    Files.writeString(folder.resolve("mine.test.yaml"), "test: node-replace\n");
    Library library = Library.load(List.of(folder), StandardCatalogue.get());
    assertThat(library.find("node-replace").orElseThrow().definition().title()).isEqualTo("Mine");
    assertThat(library.find("broken")).isEmpty();
    assertThat(library.problems())
        .filteredOn(problem -> problem.severity() == Severity.ERROR)
        .isNotEmpty()
        .allMatch(problem -> problem.place().file().endsWith("broken.yaml"));
    assertThat(library.find("incident-initial-response")).isPresent();
  }

  @Test
  void theEndingOfAFileMayBeWrittenInCapitals(@TempDir Path folder) throws IOException {
    for (String name : List.of("a.YAML", "b.Yml", "c.yaml")) {
      Files.writeString(folder.resolve(name), "runbook: %s\n".formatted(name.charAt(0)));
    }
    Files.writeString(folder.resolve("notes.txt"), "runbook: d\n");
    assertThat(Library.load(List.of(folder), StandardCatalogue.get()).problems())
        .extracting(problem -> Path.of(problem.place().file()).getFileName().toString())
        .contains("a.YAML", "b.Yml", "c.yaml")
        .doesNotContain("notes.txt");
  }

  /** Kubernetes keeps the files in a folder of its own there, and links to them. */
  @Test
  void aMountedConfigMapHasEachRunbookOnce(@TempDir Path folder) throws IOException {
    Path data = Files.createDirectories(folder.resolve("team").resolve("..2026_11_22"));
    Files.writeString(
        data.resolve("mine.yaml"),
        """
        runbook: mine
        title: Mine
        category: node
        owner: "@sre"
        target: none
        steps:
          - finish: { outcome: done, message: Done. }
        """);
    Files.createSymbolicLink(data.resolveSibling("..data"), data.getFileName());
    Files.createSymbolicLink(data.resolveSibling("mine.yaml"), Path.of("..data", "mine.yaml"));

    Library library = Library.load(List.of(folder), StandardCatalogue.get());

    assertThat(library.problems()).isEmpty();
    assertThat(library.find("mine")).isPresent();
  }

  private static List<Problem> checked(String body) {
    String head = "runbook: a\ntitle: A\ncategory: c\nowner: '@sre'\ntarget: cluster\n";
    return SingleFiles.check(
        List.of(new SourceText("a.yaml", head + body)), List.of(), Optional.empty());
  }

  @Test
  void theChoicesOfAListAreThoseOfItsItems() {
    String body =
        """
        parameters: { zones: { type: list, of: string, choices: [a, b, c], default: ZONES } }
        steps: [{ finish: { outcome: done, message: "${size(params.zones)}" } }]
        """;

    assertThat(checked(body.replace("ZONES", "[a, c]"))).isEmpty();
    assertThat(checked(body.replace("ZONES", "[a, d]")))
        .anyMatch(problem -> problem.message().contains("one of: a, b, c"));
  }

  @Test
  void aGuardThatAnUndoWouldNotReadIsNamed() {
    String body =
        """
        steps:
          - id: aside
            action: kubernetes.cordon
            with: { node: n1 }
            undo: [{ id: back, action: kubernetes.uncordon, with: { node: n1 }, guards: [nodes-mostly-ready] }]
        """;

    assertThat(checked(body))
        .anyMatch(problem -> problem.message().startsWith("guards are not read"));
  }

  @Test
  void aFolderThatIsNotThereIsAProblem() {
    Library library = Library.load(List.of(Path.of("/nowhere")), StandardCatalogue.get());
    assertThat(library.problems().getFirst().code()).isEqualTo(RunbookError.FILE_UNREADABLE);
    assertThat(library.runbooks()).isNotEmpty();
  }
}
