package dev.tasuki.e2e.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A command that is typed in a real terminal, which {@code script} provides. */
final class TerminalSession implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final Process process;
  private final Path log;

  TerminalSession(ProcessBuilder script, Path log) throws IOException {
    this.log = log;
    this.process = script.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** What it has printed, with wrapped lines joined. */
  String printed() {
    try {
      return new String(Files.readAllBytes(log), UTF_8).replaceAll("\\s+", " ");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void await(String text) {
    var _ = Await.until(PATIENCE, () -> printed().contains(text) || !process.isAlive());
    assertThat(printed()).contains(text);
  }

  void answer(String question, String typed) throws IOException {
    await(question);
    process.getOutputStream().write((typed + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
  }

  /** Kills the command alone, and waits until the processes that it has started are gone too. */
  void kill() {
    List<ProcessHandle> all = process.descendants().toList();
    process.children().forEach(ProcessHandle::destroyForcibly);
    assertThat(Await.until(PATIENCE, () -> all.stream().noneMatch(TerminalSession::isRunning)))
        .isTrue();
  }

  /** Kills the command, and does not wait for a script that it has started. */
  void killDuringScript() {
    process.children().forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }

  /** A process that nobody has reaped has no command. */
  static boolean isRunning(ProcessHandle one) {
    return one.isAlive() && one.info().command().isPresent();
  }

  int exitCode() {
    return process.onExit().join().exitValue();
  }

  @Override
  public void close() {
    process.children().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
