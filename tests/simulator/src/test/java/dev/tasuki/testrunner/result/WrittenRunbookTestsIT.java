package dev.tasuki.testrunner.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.testrunner.BothEngines;
import dev.tasuki.testrunner.RunbookTestFile;
import dev.tasuki.testrunner.RunbookTestSuite;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests of runbooks that use the whole language: forms, loops, guards, locks, children, {@code
 * finally}, failed rollbacks; and those of the six runbooks that the language is written with. Each
 * case runs in the simulation and on Temporal.
 */
final class WrittenRunbookTestsIT {
  private static final RunbookTestText TEXT = new RunbookTestText(Locale.ENGLISH, false);

  private static final List<Path> FOLDERS =
      List.of(
          Path.of("src/test/resources/runbook-tests/whole"),
          Path.of("src/test/resources/runbook-tests/operations"),
          Path.of("../../runbook-defs/src/test/resources/runbooks/six"));

  /**
   * Each folder has runbooks and tests that cannot pass, and in {@code expected.txt} what is said
   * of every case. {@code -Dtasuki.write-fixtures=true} writes it anew.
   */
  private static final Path REFUSED = Path.of("src/test/resources/runbook-tests/refused");

  @TestFactory
  Stream<DynamicTest> everyCaseThatCannotPassSaysWhy() throws IOException {
    BothEngines runner = new BothEngines();
    try (Stream<Path> folders = Files.list(REFUSED)) {
      return folders.sorted().toList().stream()
          .map(folder ->
              DynamicTest.dynamicTest(
                  folder.getFileName().toString(), () -> refused(runner, folder)))
          .onClose(runner::close);
    }
  }

  private static void refused(BothEngines runner, Path folder) throws IOException {
    List<String> lines = new ArrayList<>();
    for (RunbookTestFile file : RunbookTestSuite.read(List.of(folder), List.of())) {
      assertThat(TEXT.problems(file)).isEmpty();
      for (RunbookTestCase one : file.cases(List.of())) {
        lines.add(one.name());
        runner.play(file.runbook().orElseThrow(), one).findings().stream()
            .map(WrittenRunbookTestsIT::said)
            .forEach(lines::add);
      }
    }
    Path expected = folder.resolve("expected.txt");
    if (Boolean.getBoolean("tasuki.write-fixtures")) {
      Files.write(expected, lines);
    }
    assertThat(lines).isEqualTo(Files.readAllLines(expected));
  }

  private static String said(Finding finding) {
    return finding.what().isEmpty()
        ? "  " + Text.join("; ", finding.difference())
        : "  %s: expected %s, was %s"
            .formatted(finding.what(), finding.expected(), finding.actual());
  }

  @TestFactory
  Stream<DynamicTest> everyCasePasses() {
    return played(FOLDERS);
  }

  /** The drafts are what {@code tasuki import} writes, as its own tests show; nobody edits them. */
  @TestFactory
  Stream<DynamicTest> importedDraftsRun(@TempDir Path folder) throws IOException {
    Path drafts = Path.of("../../cli/src/test/resources/import");
    for (String name : List.of("node", "database", "resize", "patch")) {
      Files.writeString(
          folder.resolve(name + ".yaml"),
          Files.readString(drafts.resolve(name + ".draft"))
              .replace("\nrunbook: draft\n", "\nrunbook: " + name + "\n"));
      Files.copy(drafts.resolve(name + ".test.yaml"), folder.resolve(name + ".test.yaml"));
    }
    return played(List.of(folder));
  }

  private static Stream<DynamicTest> played(List<Path> folders) {
    BothEngines runner = new BothEngines();
    return folders.stream()
        .flatMap(folder -> RunbookTestSuite.read(List.of(folder), List.of()).stream())
        .flatMap(file -> {
          assertThat(TEXT.problems(file)).isEmpty();
          return file.cases(List.of()).stream()
              .map(one ->
                  DynamicTest.dynamicTest(
                      file.test().orElseThrow().runbook() + ": " + one.name(),
                      () -> {
                        CaseResult result = runner.play(file.runbook().orElseThrow(), one);
                        assertThat(result.passed()).as(TEXT.result(result)).isTrue();
                      }));
        })
        .onClose(runner::close);
  }
}
