package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplacedFilesTest {
  private static final String STEPS = "\nsteps: [{ assert: target.name != '', message: No. }]";
  private static final String RUNBOOK = "\ntitle: T\ncategory: c\nowner: '@sre'\ntarget: cluster";
  private static final String MEANT = "\nreplaces: shipped";

  @TempDir Path folder;

  private static List<Problem> check(String content) {
    return SingleFiles.check(
        List.of(new SourceText("own.yaml", content)), List.of(), Optional.empty());
  }

  private static String warning(String content) {
    List<Problem> problems = check(content);
    assertThat(problems).extracting(Problem::severity).containsExactly(Severity.WARNING);
    return problems.getFirst().message();
  }

  private Library load(String content, String shipped) throws IOException {
    Files.writeString(folder.resolve("own.yaml"), content);
    Path file =
        Files.writeString(folder.resolve("tasuki.yml"), "runbooks: [.]\nshipped: " + shipped);
    return Library.load(
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow());
  }

  @Test
  void aGuardWithAShippedIdGetsAWarningThatNamesTheRunbooksItChanges() {
    String message = warning("guard: nodes-mostly-ready" + STEPS);

    assertThat(message)
        .startsWith("this file replaces the shipped guard \"nodes-mostly-ready\", which changes")
        .contains("node-replace")
        .doesNotContain("db-failover");
    assertThat(check("guard: nodes-mostly-ready" + STEPS).getFirst().text().in(Locale.JAPANESE))
        .contains("同梱のガード「nodes-mostly-ready」", "node-replace");
  }

  @Test
  void aBlockThatRunbooksReachThroughOtherBlocksIsFound() {
    assertThat(warning("block: db-cache-state" + STEPS)).endsWith("runbooks: db-failover");
  }

  @Test
  void aRunbookWithTheIdOfAShippedBlockGetsTheWarningToo() {
    assertThat(warning("runbook: db-region-switch" + RUNBOOK + STEPS))
        .contains("the shipped block \"db-region-switch\"", "db-failover");
  }

  @Test
  void aBlockWithTheIdOfAShippedRunbookGetsTheWarningToo() {
    assertThat(warning("block: db-failover" + STEPS))
        .contains("the shipped runbook \"db-failover\"", "runbooks: db-failover");
  }

  @Test
  void thereIsNoWarningIfTheFileSaysSoOrReplacesNoBlockOrGuard() {
    assertThat(check("guard: nodes-mostly-ready" + MEANT + STEPS)).isEmpty();
    assertThat(check("block: db-region-switch" + MEANT + STEPS)).isEmpty();
    assertThat(check("runbook: node-replace" + RUNBOOK + STEPS)).isEmpty();
    assertThat(check("runbook: node-replace" + MEANT + RUNBOOK + STEPS)).isEmpty();
    assertThat(check("guard: db-region-switch" + STEPS)).isEmpty();
  }

  @Test
  void anUnchangedCopyGetsNoWarning() {
    assertThat(check(ShippedFiles.definition("nodes-mostly-ready").orElseThrow().content()))
        .isEmpty();
  }

  @Test
  void replacingWhatIsNotShippedGetsAWarning() {
    assertThat(warning("guard: nodes-mostly-redy" + MEANT + STEPS))
        .isEqualTo("there is no shipped guard \"nodes-mostly-redy\" to replace");
    assertThat(warning("guard: db-region-switch" + MEANT + STEPS))
        .startsWith("there is no shipped guard");
  }

  @Test
  void anotherWordThanShippedIsAnError() {
    assertThat(check("guard: nodes-mostly-ready\nreplaces: true" + STEPS))
        .extracting(Problem::message)
        .containsExactly("\"replaces\" is \"true\", expected one of: shipped");
  }

  @Test
  void anInstallationIsToldOnlyOfTheRunbooksThatItLoads() throws IOException {
    String guard = "guard: nodes-mostly-ready" + STEPS;

    assertThat(load(guard, "[node-replace]").silentReplacements())
        .singleElement()
        .matches(problem -> problem.message().endsWith("runbooks: node-replace"));
    assertThat(load(guard, "[db-failover]").silentReplacements())
        .singleElement()
        .matches(problem -> problem.message().endsWith("no loaded shipped runbook uses"));
  }

  @Test
  void sayingSoChangesNoDigest() throws IOException {
    Library silent = load("guard: nodes-mostly-ready" + STEPS, "[node-replace]");
    Library meant = load("guard: nodes-mostly-ready" + MEANT + STEPS, "[node-replace]");

    assertThat(meant.problems()).isEmpty();
    assertThat(meant.find("node-replace").orElseThrow().pin().digest())
        .isEqualTo(silent.find("node-replace").orElseThrow().pin().digest());
  }
}
