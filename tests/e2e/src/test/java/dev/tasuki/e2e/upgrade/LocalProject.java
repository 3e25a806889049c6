package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.install.ClassArchives;
import dev.tasuki.e2e.install.SharedRelease;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A runbook with local scripts, and the {@code tasuki run} of a release or of this version. */
final class LocalProject {
  /** The runbook, the state of its run, and what its scripts have written. */
  static final String FOLDER = "local";

  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final int WAITS = 4;

  private final Path folder;
  private final Path cache;
  private final Map<String, String> environment;

  /** Every command gets the variables of {@code environment}, and uses this Temporal. */
  LocalProject(Path parent, Path cache, Path temporal, Map<String, String> environment)
      throws IOException {
    this.folder = Files.createDirectories(parent.resolve(FOLDER));
    this.cache = cache;
    this.environment = environment;
    var _ = ClassArchives.shared().linkInto(cache);
    Files.createSymbolicLink(
        Files.createDirectories(cache.resolve("tasuki/tools/temporal-1.7.0")).resolve("temporal"),
        temporal);
  }

  /** Returns the digest of the approval request at which the release has stopped. */
  String begin(ReleasedBuild release) throws IOException {
    Files.writeString(
        folder.resolve("append.yaml"), ResourceText.of(LocalProject.class, "append.yaml"));
    shell("mkfifo proceed");
    return found("--approve (\\w+)", waits(run(release)));
  }

  /** Approves, and kills the command while the first script runs. That script lives on. */
  void killDuringTheScript(ProcessBuilder command) throws IOException {
    Path log = cache.resolve("killed.log");
    Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      var _ =
          Await.until(PATIENCE, () -> Files.exists(folder.resolve("lines")) || !process.isAlive());
      assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
      // Its Temporal and its worker end a moment later, and nothing may open their files before.
      List<ProcessHandle> services = process.children().toList();
      process.destroyForcibly().onExit().join();
      services.forEach(service -> service.onExit().join());
    } finally {
      process.destroyForcibly();
    }
  }

  void letTheScriptEnd() {
    shell("echo >proceed; rm proceed");
    assertThat(Await.until(PATIENCE, () -> shell("find . -name 'exit.*'").contains("exit.0")))
        .isTrue();
  }

  /** The folder of the scripts is named after the user, who may not have made the recording. */
  void adoptScripts() {
    shell("cd state/run-*/scripts; test -d tasuki-$(id -u) || mv tasuki-* tasuki-$(id -u)");
  }

  ProcessBuilder run(ReleasedBuild release, String... options) throws IOException {
    ProcessBuilder tasuki = prepared(release.installedTasuki(cache.resolve("release")), options);
    return release.format() < 6 ? tasuki : acceptingOtherSurroundings(tasuki);
  }

  ProcessBuilder run(String... options) {
    return acceptingOtherSurroundings(
        prepared(new ProcessBuilder(SharedRelease.launcher()), options));
  }

  /** From format 6 on, a run knows its folder and its variables, which a test cannot keep. */
  private static ProcessBuilder acceptingOtherSurroundings(ProcessBuilder tasuki) {
    String variables = String.join(",", tasuki.environment().keySet());
    tasuki.command().add("--accept-changed=project,TASUKI_HOME,FAKETIME_SHARED," + variables);
    return tasuki;
  }

  /** The command must stop for an answer. Returns what it has printed. */
  static String waits(ProcessBuilder command) {
    ProgramOutput output = ProgramOutput.of(command);
    assertThat(output.code()).as(output.text()).isEqualTo(WAITS);
    return output.text();
  }

  static String found(String pattern, String printed) {
    Matcher matcher = Pattern.compile(pattern).matcher(printed);
    assertThat(matcher.find()).as(printed).isTrue();
    return matcher.group(1);
  }

  List<String> lines() throws IOException {
    return Files.readAllLines(folder.resolve("lines"));
  }

  private ProcessBuilder prepared(ProcessBuilder tasuki, String... options) {
    tasuki.command().addAll(List.of("run", "append.yaml", "--mode", "execute", "--state", "state"));
    tasuki.command().addAll(List.of(options));
    tasuki.environment().keySet().retainAll(List.of("PATH", "HOME", "TASUKI_HOME"));
    tasuki.environment().putAll(SharedRelease.VARIABLES);
    tasuki.environment().putAll(environment);
    tasuki.environment().put("XDG_CACHE_HOME", cache.toString());
    return tasuki.directory(folder.toFile());
  }

  String shell(String line) {
    return ProgramOutput.of(new ProcessBuilder("sh", "-ec", line).directory(folder.toFile()))
        .ofSuccess();
  }
}
