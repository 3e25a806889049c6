package dev.tasuki.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.cli.CommandRun;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which command takes up a saved run. There is no Temporal, so one that gets that far ends with 3.
 */
final class ContinuationTest {
  private static final String RUNBOOK =
      """
      runbook: release
      title: Release
      category: release
      owner: "@sre"
      target: none
      steps:
        - { id: look, action: script.read, with: { runner: local, script: date } }
      """;

  @TempDir Path folder;
  private final Map<String, String> environment =
      new TreeMap<>(Map.of("PGHOST", "staging-db", "PGPORT", "5432"));

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    return Files.writeString(folder.resolve(name), text);
  }

  private Path run() {
    return folder.resolve("state/run-20261122-030000-1");
  }

  private String typedFile() {
    return folder.resolve("here/runbook.yaml").toString();
  }

  private void origin(String project, String url) throws IOException {
    write(project + "/.git/config", "[remote \"origin\"]\n\turl = " + url + "\n");
  }

  /** Saves a run that the same words began in this project. */
  private void beganIn(String project) throws IOException {
    beganIn(
        project, project.equals("here") ? Path.of("").toAbsolutePath() : folder.resolve(project));
  }

  private void beganIn(String project, Path directory) throws IOException {
    environment.put("HOME", folder.toString());
    write("here/runbook.yaml", RUNBOOK);
    Path file = write(project + "/runbook.yaml", RUNBOOK);
    SavedRun saved =
        new SavedRun(
            SavedRun.FORMAT,
            new Invocation(
                file.toString(),
                typedFile(),
                Mode.EXECUTE,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.of("state")),
            Instant.EPOCH,
            "aiko",
            Optional.empty(),
            directory.toString(),
            List.of("release"),
            List.of("@sre"),
            Json.digest(Map.of("0/runbook.yaml", RUNBOOK)),
            new PinnedTarget(Optional.empty(), List.of(), Optional.empty(), new TreeMap<>(), false),
            new StartRequest(
                "release",
                Optional.empty(),
                new TreeMap<>(),
                Optional.of("execute"),
                Optional.empty(),
                Optional.empty()),
            Optional.of(ProjectMarks.of(file, Optional.empty())),
            Optional.of(SavedEnvironment.of(new LocalScripts(List.of("date")))));
    write(run() + "/secrets/environment.token", "key");
    write(run() + "/run.json", Json.write(saved.withVariables(environment, "key")));
  }

  private CommandRun execute(String... more) {
    return answering(List.of(), more);
  }

  private CommandRun answering(List<String> typed, String... more) {
    Stream<String> line =
        Stream.of(
            "run", typedFile(), "--mode", "execute", "--state", folder.resolve("state").toString());
    return CommandRun.answering(
        typed, environment, Stream.concat(line, Stream.of(more)).toArray(String[]::new));
  }

  /** The worker's settings are written directly before it starts. */
  private void assertContinues(CommandRun command) throws IOException {
    assertThat(Files.deleteIfExists(run().resolve("local.json")))
        .as(command.out + command.err)
        .isTrue();
  }

  private void assertLeavesTheRun(CommandRun command, String... said) {
    assertThat((command.out + command.err).replaceAll("\\s+", " ")).contains(said);
    assertThat(run().resolve("local.json")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--yes", "--abort=undo", "--approve=3f2a9c1b", "--accept-changed=PGHOST"})
  void otherVariablesAreNamedBeforeAnythingRuns(String option) throws IOException {
    beganIn("here");
    environment.putAll(Map.of("PGHOST", "prod-db", "PGUSER", "admin"));
    environment.remove("PGPORT");

    CommandRun refused = execute(option);

    assertLeavesTheRun(
        refused,
        "another value: PGHOST",
        "new: PGUSER",
        "no longer set: PGPORT",
        "--accept-changed PGHOST,PGUSER,PGPORT");
    assertThat(refused.code).isOne();
    assertThat(refused.out + refused.err).doesNotContain("prod-db");
  }

  @Test
  void acceptedVariablesAreThoseOfTheRunFromThenOn() throws IOException {
    beganIn("here");
    environment.put("PGHOST", "prod-db");
    assertLeavesTheRun(answering(List.of("", "no")), "not continued");
    assertContinues(answering(List.of("yes")));
    assertContinues(execute());
    environment.put("PGHOST", "staging-db");
    assertLeavesTheRun(execute(), "PGHOST");
    assertContinues(execute("--accept-changed", "PGHOST,VAULT_TOKEN"));
    assertThat(run().resolve("run.json")).content().doesNotContain("staging-db");
  }

  @Test
  void anotherProjectsRunbookStartsItsOwnRunAndAnswersNone() throws IOException {
    beganIn("shop");
    Files.delete(folder.resolve("shop/runbook.yaml"));
    write("here/runbook.yaml", RUNBOOK.replace("runbook: release", "runbook: backup"));
    assertLeavesTheRun(execute(), "temporal");
    assertLeavesTheRun(execute("--abort", "undo"), "no unfinished run");
  }

  @Test
  void theSameIdWithOtherStepsIsAnotherProject() throws IOException {
    beganIn("shop");
    write("here/runbook.yaml", RUNBOOK.replace("date", "uptime"));
    assertLeavesTheRun(execute("--accept-changed", "project"), "began from another file");
  }

  @Test
  void anEqualFileBesideTheFirstNeedsTheUsersWord() throws IOException {
    beganIn("shop");
    assertLeavesTheRun(execute("--abort", "undo"), "may be another project");
    assertContinues(execute("--accept-changed", "project"));
    assertContinues(execute());
  }

  @Test
  void aMovedCheckoutContinuesUnlessItsSettingsDiffer() throws IOException {
    environment.put("TOOLS", folder.resolve("shop/bin").toString());
    beganIn("shop");
    Files.delete(folder.resolve("shop/runbook.yaml"));
    environment.put("TOOLS", Path.of("bin").toAbsolutePath().toString());
    assertLeavesTheRun(
        execute("--config", write("prod.yml", "zone: UTC\n").toString()), "may be another project");
    assertContinues(execute());
  }

  @Test
  void aCiJobContinuesOnlyInTheSameRepository() throws IOException {
    origin("shop", "https://job:token@git.example/team/shop.git");
    beganIn("shop");
    environment.put("CI", "true");
    origin("here", "git@git.example:team/billing");
    assertLeavesTheRun(execute("--approve", "3f2a9c1b"), "no unfinished run");
    origin("here", "git@git.example:team/shop");
    assertContinues(execute("--approve", "3f2a9c1b"));
  }

  @Test
  void theSamePathDoesNotMakeTheSameProject() throws IOException {
    beganIn("here", folder);
    write("here/runbook.yaml", RUNBOOK.replace("runbook: release", "runbook: backup"));
    assertLeavesTheRun(
        execute("--config", write("prod.yml", "zone: UTC\n").toString()),
        "now holds the runbook backup",
        "would not use them",
        "not in the current folder");
  }

  @Test
  void aRunThatWasSavedWithoutItsEnvironmentContinues() throws IOException {
    beganIn("here");
    ObjectNode saved = Json.read(Files.readString(run().resolve("run.json")), ObjectNode.class);
    write(run() + "/run.json", saved.remove(List.of("project", "environment")).toString());
    assertContinues(execute());
  }

  @ParameterizedTest
  @CsvSource({"done, 0", "failed, 1"})
  void aCommandWhoseRunHasEndedSaysSoFirst(String state, int code) throws IOException {
    beganIn("here");
    write(
        run() + "/result.json",
        Json.write(Map.of("run", Map.of("state", state, "ended", Instant.EPOCH))));
    write(run() + "/answers", "3f2a9c1b0d4e=approve\n");

    assertThat(execute().out).startsWith("The last run of this command ended as \"" + state);
    assertThat(execute("--approve", "3f2a9c1b").code).isEqualTo(code);
    assertThat(execute("--approve", "00000000").code).isOne();
    assertThat(execute("--answer", "3f2a9c1b=deny").code).isOne();
    write(run() + "/result.json", "{");
    assertLeavesTheRun(execute(), "cannot tell", "temporal");
  }
}
