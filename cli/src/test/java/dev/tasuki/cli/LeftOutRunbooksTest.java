package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftOutRunbooksTest {
  @Test
  void aFileWithAnErrorIsNamedBesideTheRunbooksThatAreThere(@TempDir Path folder)
      throws IOException {
    Files.createDirectory(folder.resolve("runbooks"));
    Files.writeString(folder.resolve("runbooks/TORN.YAML"), "runbook: torn\ntitel: Torn\n");
    Path file = Files.writeString(folder.resolve("tasuki.yml"), "runbooks: [runbooks]\n");
    CommandRun run = CommandRun.of(Map.of(), "runbooks", "--config", file.toString());
    assertThat(run.out).contains("node-replace").doesNotContain("torn");
    assertThat(run.err).contains("TORN.YAML", "left out", "tasuki check");
  }

  @Test
  void aFileThatSilentlyReplacesAShippedGuardIsNamedToo(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("own.yaml"),
        "guard: nodes-mostly-ready\nsteps: [{ assert: target.name != '', message: No. }]\n");
    Path file =
        Files.writeString(folder.resolve("tasuki.yml"), "runbooks: [.]\nshipped: [node-replace]\n");
    CommandRun run = CommandRun.of(Map.of(), "runbooks", "--config", file.toString());
    assertThat(run.err).contains("own.yaml", "these runbooks: node-replace", "replaces: shipped");
  }
}
