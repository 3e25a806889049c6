package dev.tasuki.activities.script.local;

import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Runs scripts on this machine. Each begins on the step's target, whatever earlier ones have done.
 */
final class MachinePlace implements ScriptPlace {
  private final LocalRunner runner;
  private final Target target;
  private final Runnable accountCheck;
  private final ShellPlace shell;

  MachinePlace(LocalRunner runner, Target target, Runnable accountCheck) {
    this.runner = runner;
    this.target = target;
    this.accountCheck = accountCheck;
    this.shell = shellWith(Map.of());
  }

  /**
   * It leaves out the machine's name, because a CI job may approve what an earlier job has asked.
   */
  @Override
  public PlaceDescription describe() {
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
  public Optional<Text> missingTool(String interpreter) {
    return shell.askForTools(interpreter);
  }

  @Override
  public List<String> digests(List<String> paths, Optional<Reservation> reservation) {
    return shell.digests(paths, reservation);
  }

  @Override
  public Reservation reserve(String name, Duration timeLimit) {
    accountCheck.run();
    return shell.reserve(name, timeLimit);
  }

  @Override
  public void start(Reservation reservation, ScriptLaunch script, Runnable fence) {
    Map<String, String> variables = new TreeMap<>();
    Optional.ofNullable(runner.kubeconfigs().get(target.name()))
        .ifPresent(files -> variables.put("KUBECONFIG", withOwnFirstFile(files)));
    if (!target.region().isEmpty()) {
      variables.put("AWS_REGION", target.region());
      variables.put("AWS_DEFAULT_REGION", target.region());
    }
    try (ScriptPlace starting = shellWith(variables)) {
      starting.start(reservation, script, fence);
    }
  }

  /**
   * {@code kubectl config} writes into the first file. The copy outlives the script, since a
   * process that it leaves behind would otherwise fall back to the user's current context.
   */
  private String withOwnFirstFile(String kubeconfig) {
    List<String> files = new ArrayList<>(List.of(kubeconfig.split(File.pathSeparator, -1)));
    try {
      Path folder = Files.createDirectories(Path.of(runner.stateDirectory()));
      Path copy = Files.createTempFile(folder, "kubeconfig.", "");
      Files.write(copy, Files.readAllBytes(Path.of(files.getFirst())));
      files.set(0, copy.toString());
      return String.join(File.pathSeparator, files);
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TARGET_UNSENT, Text.of("execution.no-local-shell", CauseText.of(e)), e);
    }
  }

  private ShellPlace shellWith(Map<String, String> variables) {
    return new ShellPlace(
        new MachineShell(runner.directory(), variables),
        this::describe,
        Optional.of(runner.stateDirectory()));
  }

  @Override
  public ScriptObservation observe(
      Reservation reservation, long stdoutOffset, long stderrOffset, Duration wait) {
    return shell.observe(reservation, stdoutOffset, stderrOffset, wait);
  }

  @Override
  public void fetch(Reservation reservation, ReturnedFile file, Consumer<byte[]> pieces) {
    shell.fetch(reservation, file, pieces);
  }

  @Override
  public boolean stop(Reservation reservation) {
    return shell.stop(reservation);
  }

  @Override
  public List<Reservation> find(String prefix) {
    return shell.find(prefix);
  }

  @Override
  public void cleanUp(Reservation reservation) {
    shell.cleanUp(reservation);
  }

  @Override
  public void close() {
    shell.close();
  }
}
