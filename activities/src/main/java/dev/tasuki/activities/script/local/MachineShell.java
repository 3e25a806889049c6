package dev.tasuki.activities.script.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.Target;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/**
 * The shell of this machine, with the worker's environment. The supervisor that it starts is
 * detached like one on a host, so a script outlives the worker here too.
 */
public final class MachineShell implements RemoteShell {
  private final Path directory;
  private final Map<String, String> variables;

  private MachineShell(Path directory, Map<String, String> variables) {
    this.directory = directory;
    this.variables = variables;
  }

  /** The place for the scripts of a step on this target. */
  public static ScriptPlace place(LocalRunner runner, Target target) {
    Map<String, String> variables = new TreeMap<>();
    Optional.ofNullable(runner.kubeconfigs().get(target.name()))
        .ifPresent(files -> variables.put("KUBECONFIG", files));
    if (!target.region().isEmpty()) {
      variables.put("AWS_REGION", target.region());
      variables.put("AWS_DEFAULT_REGION", target.region());
    }
    return new ShellPlace(
        new MachineShell(runner.directory(), variables),
        () -> describe(runner),
        Optional.of(runner.stateDirectory()));
  }

  /**
   * It leaves out the machine's name, because a CI job may approve what an earlier job has asked.
   */
  private static PlaceDescription describe(LocalRunner runner) {
    if (!Files.isDirectory(runner.directory())) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("execution.no-working-directory", runner.directory()));
    }
    return new PlaceDescription(
        "localhost",
        System.getProperty("user.name", ""),
        Map.of("directory", runner.directory().toString()));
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

  private static Future<String> read(InputStream stream) {
    FutureTask<String> reading =
        new FutureTask<>(
            () -> {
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
