package dev.tasuki.e2e;

import dev.tasuki.cli.Tasuki;
import dev.tasuki.configuration.installation.ClassArchive;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.Sandbox;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** The {@code tasuki} command as somebody of the sandbox types it. */
public record Cli(Sandbox sandbox, String person) {
  /** What it prints; its exit code tells how the run stands. */
  public String say(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(
        List.of(
            "--server",
            sandbox.starterUrl(),
            "--credentials",
            sandbox.tokenFile(person).toString()));
    return run(all).text();
  }

  /** What {@code show} prints, once a worker has answered in time. */
  String show(String run) {
    AtomicReference<String> shown = new AtomicReference<>("");
    var _ =
        Await.until(
            Duration.ofMinutes(2),
            () -> !shown.updateAndGet(_ -> say("show", run)).contains("TSK503"));
    return shown.get();
  }

  /** What a command printed, and how it ended. */
  public record Said(int code, String text) {}

  /** A command that needs no starter. */
  public static Said run(List<String> arguments) {
    return run(arguments, Map.of());
  }

  /** The same with more variables. */
  public static Said run(List<String> arguments, Map<String, String> variables) {
    ProgramOutput output = ProgramOutput.of(command(arguments, variables));
    return new Said(output.code(), output.text());
  }

  /**
   * The command as a file in this folder, for another program to start. The checkout's launcher
   * would start a second Maven, which rewrites the jars that other tests are running on.
   */
  public static Path program(Path folder) throws IOException {
    String words =
        command(List.of(), Map.of()).command().stream()
            .map(word -> "'" + word.replace("'", "'\\''") + "'")
            .collect(Collectors.joining(" "));
    Path file = Files.createTempDirectory(folder, "bin").resolve("tasuki");
    Files.writeString(file, "#!/bin/sh\nexec " + words + " \"$@\"\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  static ProcessBuilder command(List<String> arguments, Map<String, String> variables) {
    List<String> jars = Installation.at(SharedSandbox.home()).classPath("cli");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dtasuki.home=" + SharedSandbox.home(),
                "-cp",
                String.join(File.pathSeparator, jars),
                "-Xlog:disable"));
    command.addAll(
        ClassArchive.options(SharedSandbox.home().resolve("tests/e2e/target/cli.jsa"), jars));
    command.add(Tasuki.class.getName());
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("LC_ALL", "C.UTF-8");
    // What it starts runs too seldom here to make up for writing an archive of its classes.
    builder
        .environment()
        .put(
            "JAVA_OPTS",
            "-XX:-AutoCreateSharedArchive -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote");
    builder.environment().putAll(variables);
    return builder;
  }
}
