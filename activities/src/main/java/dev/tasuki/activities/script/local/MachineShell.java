package dev.tasuki.activities.script.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.configuration.local.LauncherVariables;
import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/**
 * The shell of this machine, with the user's environment. The supervisor that it starts is detached
 * like one on a host, so a script outlives the worker here too.
 */
final class MachineShell implements RemoteShell {
  private final Path directory;
  private final Map<String, String> variables;

  MachineShell(Path directory, Map<String, String> variables) {
    this.directory = directory;
    this.variables = variables;
  }

  @Override
  public ShellResult run(byte[] program, Duration timeout, Runnable beforeSending) {
    Process shell = start();
    try {
      Future<String> stdout = read(shell.getInputStream());
      Future<String> stderr = read(shell.getErrorStream());
      beforeSending.run();
      LoadAwareDeadline deadline = LoadAwareDeadline.after(timeout);
      try (OutputStream input = shell.getOutputStream()) {
        input.write(program);
      }
      int status = deadline.await(shell.onExit()).exitValue();
      return new ShellResult(status, deadline.await(stdout), deadline.await(stderr));
    } catch (IOException | ExecutionException | TimeoutException e) {
      throw unanswered(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unanswered(e);
    } finally {
      shell.destroyForcibly();
    }
  }

  private Process start() {
    // A script may remove its own directory, and must still be observed. None starts without it.
    Path current = Files.isDirectory(directory) ? directory : directory.getRoot();
    ProcessBuilder builder = new ProcessBuilder("sh").directory(current.toFile());
    LauncherVariables.restore(builder.environment());
    builder.environment().remove(LocalRun.VARIABLE);
    builder.environment().keySet().removeIf(LocalRunner::holdsSecret);
    builder.environment().putAll(variables);
    try {
      return builder.start();
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TARGET_UNSENT, Text.of("execution.no-local-shell", CauseText.of(e)), e);
    }
  }

  static Future<String> read(InputStream stream) {
    FutureTask<String> reading =
        new FutureTask<>(() -> {
          try (stream) {
            String kept = new String(stream.readNBytes(MOST_BYTES), UTF_8);
            stream.transferTo(OutputStream.nullOutputStream());
            return kept;
          }
        });
    Thread.ofPlatform().name("tasuki-shell").daemon().start(reading);
    return reading;
  }

  private static RunbookException unanswered(Exception cause) {
    return new RunbookException(
        RunbookError.OUTCOME_UNKNOWN,
        Text.of("execution.local-shell-silent", CauseText.of(cause)),
        cause);
  }
}
