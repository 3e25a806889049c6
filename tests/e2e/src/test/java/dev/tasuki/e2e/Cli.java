package dev.tasuki.e2e;

import dev.tasuki.cli.Tasuki;
import dev.tasuki.cli.Terminal;
import dev.tasuki.configuration.installation.ClassArchive;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.Sandbox;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The {@code tasuki} command as somebody of the sandbox types it. */
public record Cli(Sandbox sandbox, String person) {
  /** These use the standard streams of their process, or start programs that inherit them. */
  private static final Pattern NEEDS_A_PROCESS =
      Pattern.compile(
          "(alerts (coverage|test)|demo|diagnose|doctor|init|mcp|run|schedules plan|server|setup|starter|test|tools|up|worker)( |$)");

  /** These have the class path of the worker or the starter. */
  private static final List<Program> BORROWERS =
      List.of(
          Program.WORKER_DOCTOR,
          Program.DIAGNOSE,
          Program.STARTER_DOCTOR,
          Program.NAMESPACE_SETUP,
          Program.ALERT_SIMULATION,
          Program.ALERT_COVERAGE,
          Program.SCHEDULE_PLAN);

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

  /** Runs a command, in this JVM if it can. */
  public static Said run(List<String> arguments) {
    if (NEEDS_A_PROCESS.matcher(String.join(" ", arguments)).lookingAt()) {
      return run(arguments, Map.of());
    }
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    Terminal terminal =
        new Terminal(
            out,
            out,
            _ -> Optional.empty(),
            _ -> Optional.empty(),
            false,
            false,
            new TreeMap<>(System.getenv()),
            Locale.ENGLISH,
            ZoneId.systemDefault(),
            InstantSource.system());
    int code = Tasuki.run(terminal, arguments.toArray(String[]::new));
    return new Said(code, text.toString());
  }

  /** Runs a command as a process, with more environment variables. */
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
    List<String> jars = Installation.at(TestingTasuki.home()).classPath("cli");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dtasuki.home=" + TestingTasuki.home(),
                "-cp",
                String.join(File.pathSeparator, jars),
                "-Xlog:disable"));
    command.addAll(
        ClassArchive.options(TestingTasuki.home().resolve("tests/e2e/target/cli.jsa"), jars));
    command.add(Tasuki.class.getName());
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("LC_ALL", "C.UTF-8");
    // What it starts runs too seldom here to make up for writing an archive of its classes. It
    // borrows that of a sandbox's worker or starter, which is for compact object headers.
    BORROWERS.forEach(Cli::lendClassArchive);
    builder
        .environment()
        .put(
            "JAVA_OPTS",
            "-XX:-AutoCreateSharedArchive -XX:+UseCompactObjectHeaders"
                + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote");
    builder.environment().putAll(variables);
    return builder;
  }

  /** Without the archive, the program is only slower. */
  private static void lendClassArchive(Program program) {
    Path lent =
        TestingTasuki.home().resolve(program.module() + "/target/cds/" + program.module() + ".jsa");
    Path link = lent.resolveSibling(program.name().toLowerCase(Locale.ROOT) + ".jsa");
    if (Files.exists(lent) && !Files.exists(link)) {
      try {
        Files.createSymbolicLink(link, lent.getFileName());
      } catch (FileAlreadyExistsException e) {
        System.out.println("Another test has just made " + e.getFile());
      } catch (IOException e) {
        throw new UncheckedIOException("cannot make " + link, e);
      }
    }
  }
}
