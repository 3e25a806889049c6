package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code tasuki run} as CI jobs use it: without a terminal, and with scripts on the machine. */
final class LocalScriptsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** The first script waits until the test lets it end. */
  private static final String RUNBOOK =
      """
      runbook: append
      title: Append two lines
      category: storage
      owner: "@sre"
      target: none
      lock: lines
      parameters:
        word: { type: name }
      steps:
        - id: both
          gate: { ask: Append?, approvers: ["@dba", "@csirt"] }
          steps:
            - id: first
              action: script.run
              with:
                runner: local
                env: { WORD: "${params.word}" }
                secrets: { TOKEN: "secret:runner/api-token" }
                script: |
                  echo "$WORD" >>lines
                  read -r _ <proceed
                  echo "token $TOKEN, and ${TASUKI_SECRET_API_TOKEN:-no other}"
              undo:
                - action: script.run
                  with: { runner: local, script: echo undone >>lines }
            - id: second
              action: script.run
              with: { runner: local, script: echo second >>lines; exit 7 }
              undo: { none: The line stays. }
      """;

  @TempDir Path folder;
  private String state = "state";

  @BeforeEach
  void writeTheRunbook() throws IOException {
    Files.writeString(folder.resolve("append.yaml"), RUNBOOK);
    var _ = ProgramOutput.of(List.of("mkfifo", folder.resolve("proceed").toString())).ofSuccess();
    var _ = ClassArchives.shared().linkInto(folder.resolve("cache"));
    Files.createSymbolicLink(
        Files.createDirectories(folder.resolve("cache/tasuki/tools/temporal-1.7.0"))
            .resolve("temporal"),
        OtherPrograms.fetch(ToolsCache::fetch).temporal());
  }

  @Test
  void eachJobGoesOnWhereTheLastOneStoppedAndNoScriptRunsTwice() throws IOException {
    approveAndKillDuringTheScript();
    assertThat(job("-p", "word=other").text()).contains("is unfinished", "-p word=hello");

    letTheScriptEnd();

    // As the artifact of a CI job: in another place, and without permissions.
    var _ = shell("mv state restored; chmod -R a+rX restored");
    state = "restored";
    ProgramOutput held = job();
    assertThat(held.code()).as(held.text()).isEqualTo(4);
    assertThat(held.text()).contains(", and no other").doesNotContain("s3cr3t-value");
    assertThat(lines()).containsExactly("hello", "second");

    ProgramOutput ended =
        job(
            "--answer",
            found("--answer (\\w+)=skip", held) + "=skip",
            "--reason",
            "not needed",
            "--output",
            "json");
    assertThat(ended.code()).as(ended.text()).isZero();
    JsonNode result = Json.read(ended.text().lines().toList().getLast(), JsonNode.class);
    assertThat(result.at("/run/state").asText()).isEqualTo("done");
    assertThat(result.at("/run/requester/name").asText()).startsWith("local:");
    assertThat(lines()).containsExactly("hello", "second");
    ProgramOutput repeated = job("--answer", found("--answer (\\w+)=skip", held) + "=skip");
    assertThat(repeated.code()).as(repeated.text()).isZero();
    assertThat(shell("cat restored/run-*/data/journal/segments/*/*"))
        .containsSubsequence("\"kind\":\"decision\"", "\"person\":\"local:", "\"kind\":\"end\"");
  }

  @Test
  void anAbortLetsNoFurtherChangeBegin() throws IOException {
    approveAndKillDuringTheScript();
    letTheScriptEnd();

    ProcessBuilder otherTerminal = command("--abort", "undo");
    otherTerminal.environment().put("PGHOST", "prod-db");
    assertThat(ProgramOutput.of(otherTerminal).text()).contains("--accept-changed PGHOST");

    ProgramOutput aborted = job("--abort", "undo");

    assertThat(aborted.code()).as(aborted.text()).isOne();
    assertThat(lines()).as(aborted.text()).containsExactly("hello", "undone");
  }

  @Test
  void carelessScriptsLoseNothingRepeatNothingAndShowNoSecret() throws IOException {
    Files.writeString(
        folder.resolve("append.yaml"),
        ResourceText.of(LocalScriptsIT.class, "/dev/tasuki/e2e/script/careless.yaml"));
    var _ = shell("mkdir exports; echo was s3cr3t-value >old-settings; echo s3cr3t-key >new-key");

    ProgramOutput refused = job("-p", "word=postgres://shop:s3cr3t-4711@db.example/shop");
    ProgramOutput held = job("--approve", found("--approve (\\w+)", job()));
    StringBuilder shown = new StringBuilder(held.text());
    for (String failed : List.of("traced", "archive")) {
      held = job("--answer", found("--answer (\\w+)=skip", held) + "=skip", "--reason", failed);
      shown.append(held.text());
    }

    assertThat(refused.text())
        .contains("the password of a URL", "secret:runner/NAME")
        .doesNotContain("s3cr3t");
    assertThat(held.code()).as(held.text()).isEqualTo(4);
    assertThat(shown.toString())
        .contains("was ***", "now ***", "line 1 failed", "the probe script ended with exit code 1")
        .doesNotContain("s3cr3t");
    assertThat(folder.resolve("exports")).exists();
    assertThat(lines()).containsExactly("refunded");
    assertThat(shell("grep -rl s3cr3t state || true")).isBlank();
  }

  @Test
  void noCopyOfACarriedFolderOutlastsTheRun() throws IOException {
    Files.writeString(
        folder.resolve("append.yaml"),
        """
        runbook: append
        folder: stack
        runner: local
        parameters:
          word: { type: name }
        steps:
          - id: count
            gate: Count?
            script.run: wc -c <db.tfvars
            undo: { none: It only counts. }
        """);
    Files.writeString(
        Files.createDirectory(folder.resolve("stack")).resolve("db.tfvars"), "hunter-4711");

    ProgramOutput asked = job();
    assertThat(shell("grep -rl hunter-4711 state")).contains("db.tfvars");
    ProgramOutput ended = job("--approve", found("--approve (\\w+)", asked));

    assertThat(ended.code()).as(ended.text()).isZero();
    assertThat(shell("grep -rl hunter-4711 state || true")).isBlank();
    assertThat(shell("find state -name append.yaml")).isNotBlank();
  }

  private void approveAndKillDuringTheScript() throws IOException {
    ProgramOutput asked = job();
    assertThat(asked.code()).as(asked.text()).isEqualTo(4);
    assertThat(folder.resolve("lines")).doesNotExist();
    Path log = folder.resolve("approved.log");
    Process approved =
        command("--approve", found("--approve (\\w+)", asked))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      var _ =
          Await.until(PATIENCE, () -> Files.exists(folder.resolve("lines")) || !approved.isAlive());
      assertThat(approved.isAlive()).as(Files.readString(log)).isTrue();
      assertThat(job("-p", "word=other").text()).contains("is working on this run");
    } finally {
      approved.destroyForcibly().onExit().join();
    }
  }

  private void letTheScriptEnd() {
    var _ = shell("echo >proceed");
    assertThat(Await.until(PATIENCE, () -> shell("find state -name 'exit.*'").contains("exit.0")))
        .isTrue();
  }

  private ProgramOutput job(String... more) {
    return ProgramOutput.of(command(more));
  }

  private ProcessBuilder command(String... more) {
    List<String> line = new ArrayList<>(List.of(SharedRelease.launcher()));
    line.addAll(List.of("run", "append.yaml", "--mode", "execute", "--state", state));
    line.addAll(List.of(more).contains("-p") ? List.of() : List.of("-p", "word=hello"));
    line.addAll(List.of(more));
    ProcessBuilder builder = new ProcessBuilder(line).directory(folder.toFile());
    builder.environment().put("CI", "true");
    builder.environment().putAll(SharedRelease.VARIABLES);
    builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    builder.environment().put("TASUKI_SECRET_API_TOKEN", "s3cr3t-value");
    // The settings of the team's server must not reach a local run.
    builder.environment().put("TASUKI_TEMPORAL_ADDRESS", "127.0.0.1:1");
    return builder;
  }

  private String shell(String line) {
    return ProgramOutput.of(new ProcessBuilder("sh", "-ec", line).directory(folder.toFile()))
        .ofSuccess();
  }

  private List<String> lines() throws IOException {
    return Files.readAllLines(folder.resolve("lines"));
  }

  private static String found(String pattern, ProgramOutput printed) {
    Matcher matcher = Pattern.compile(pattern).matcher(printed.text());
    assertThat(matcher.find()).as(printed.text()).isTrue();
    return matcher.group(1);
  }
}
