package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies the README's runbook into an empty folder, and types its commands in a terminal. */
final class ReadmeExampleIT {
  private final MarkdownPage section = MarkdownPage.of("README.md").section("Run your own");

  @TempDir Path programs;
  @TempDir Path state;
  @TempDir Path folder;

  @Test
  void theDryRunPaysNothingAndAKilledRunPaysEachRefundOnce() throws IOException {
    Path paused = Files.createFile(state.resolve("paused"));
    install(paused);
    Files.writeString(folder.resolve("refund.yaml"), section.blocks("yaml").getFirst());
    List<String> commands = section.blocks("sh").getLast().lines().toList();
    assertThat(commands).hasSize(4);

    assertThat(printedBy(commands.get(0))).contains("[finished, nothing changed]");
    assertThat(folder.toFile().list()).containsExactly("refund.yaml");

    try (TerminalSession first = terminal(commands.get(1))) {
      first.answer("Approve?", "yes");
      first.await("refunded order 1001");
      first.killDuringScript();
      assertThat(first.printed()).doesNotContain("Not covered by this approval");
      assertThat(folder.resolve("ledger.txt")).hasContent("refunded order 1001");
    } finally {
      Files.delete(paused);
    }

    assertThat(printedBy(commands.get(2))).contains("Continuing the run", "[done]");
    assertThat(printedBy(commands.get(3)).strip())
        .isEqualTo("refunded order 1001 refunded order 1002 refunded order 1003");
  }

  /** Leaves Temporal where the demo does. The example's sleep lasts as long as the file exists. */
  private void install(Path paused) throws IOException {
    Path demo = OtherPrograms.fetch(ToolsCache::fetchPinnedTemporal).resolveSibling("");
    Files.createSymbolicLink(
        Files.createDirectories(state.resolve("cache/tasuki/tools")).resolve(demo.getFileName()),
        demo);
    program(
        "sleep",
        """
        [ "$1" = 20 ] || exec /bin/sleep "$@"
        while [ -e '%s' ]; do /bin/sleep 0.1; done
        """
            .formatted(paused));
    Files.createSymbolicLink(programs.resolve("tasuki"), Path.of(SharedRelease.launcher()));
    var _ = ClassArchives.shared().linkInto(state.resolve("cache"));
  }

  private void program(String name, String script) throws IOException {
    Path file = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String printedBy(String command) throws IOException {
    try (TerminalSession session = terminal(command)) {
      assertThat(session.exitCode()).as(session.printed()).isZero();
      return session.printed();
    }
  }

  private TerminalSession terminal(String command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("script", "-qefc", "exec " + command, "/dev/null")
            .directory(folder.toFile());
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("PATH", programs + ":/usr/bin:/bin");
    environment.put("HOME", state.toString());
    environment.put("XDG_CACHE_HOME", state.resolve("cache").toString());
    environment.putAll(SharedRelease.VARIABLES);
    environment.putAll(Map.of("NO_COLOR", "1", "TERM", "xterm"));
    return new TerminalSession(builder, Files.createTempFile(state, "terminal", ".log"));
  }
}
