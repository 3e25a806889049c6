package dev.tasuki.processes;

import dev.tasuki.configuration.EnvironmentOverrides;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A process that does not outlive this JVM: a shutdown hook ends it, and should this JVM be killed,
 * a watcher beside the child sees the end of its standard input and kills it.
 */
public final class ChildProcess implements AutoCloseable {
  // The shell becomes the program, so that the pid is the program's own; the watcher stays behind
  // in the background.
  private static final String GUARDED =
      """
      me=$$
      exec 3<&0
      ( trap '' INT TERM HUP; read -r line <&3; kill -KILL "$me" ) >/dev/null 2>&1 &
      exec "$@" </dev/null 3<&-
      """;
  private static final int LAST_LINES = 15;
  private static final Set<ChildProcess> RUNNING = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(ChildProcess::killAll, "end-of-children"));
  }

  private final String name;
  private final Optional<Path> log;
  private final Process process;
  private volatile boolean endedOnPurpose;
  private volatile CompletableFuture<Void> errorsRead = CompletableFuture.allOf();

  private ChildProcess(String name, Optional<Path> log, Process process) {
    this.name = name;
    this.log = log;
    this.process = process;
  }

  /**
   * What to start.
   *
   * @param name for users
   * @param environment in addition to this process's own
   * @param log file that output is appended to
   */
  public record Launch(
      String name, List<String> command, SortedMap<String, String> environment, Path log) {
    public Launch {
      command = List.copyOf(command);
    }
  }

  /**
   * Starts it.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} when the program is not there
   */
  public static ChildProcess start(Launch launch) {
    ProcessBuilder builder = new ProcessBuilder(guarded(launch.name(), launch.command()));
    // The credentials and settings of the user's own installation are not for the sandbox.
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.startsWith("TEMPORAL_") || EnvironmentOverrides.overrides(name));
    builder.environment().putAll(launch.environment());
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(launch.log().toFile()));
    try {
      Files.createDirectories(launch.log().toAbsolutePath().getParent());
      ChildProcess child =
          new ChildProcess(launch.name(), Optional.of(launch.log()), builder.start());
      RUNNING.add(child);
      return child;
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TOOL_MISSING,
          Text.of(
              "process.start", launch.name(), launch.command().getFirst(), CauseText.message(e)),
          e);
    }
  }

  /**
   * Starts a service with the builder's environment and output. No shutdown hook kills it, so that
   * its owner can stop it gracefully.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} when it cannot be started
   */
  public static ChildProcess service(String name, ProcessBuilder builder) {
    return service(name, builder, List.of());
  }

  /**
   * Starts a service that others need while they stop. A terminal sends Ctrl-C to a whole process
   * group, so this one gets its own, on systems that have {@code setsid}.
   */
  public static ChildProcess serviceInOwnGroup(String name, ProcessBuilder builder) {
    return service(
        name,
        builder,
        SearchPath.find("/usr/bin:/bin", "setsid").map(Path::toString).stream().toList());
  }

  private static ChildProcess service(String name, ProcessBuilder builder, List<String> launcher) {
    List<String> command = builder.command();
    // A container may have no shell. Its processes end with the first one, which as a JVM would
    // never reap a watcher.
    if (ProcessHandle.current().pid() != 1 && Files.isExecutable(Path.of("/bin/sh"))) {
      // The watcher moves with the service, so that it survives a kill of this JVM's whole group.
      builder.command(Stream.concat(launcher.stream(), guarded(name, command).stream()).toList());
    }
    try {
      return new ChildProcess(
          name, Optional.empty(), builder.redirectInput(ProcessBuilder.Redirect.PIPE).start());
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TOOL_MISSING,
          Text.of("process.start", name, command.getFirst(), CauseText.message(e)),
          e);
    }
  }

  /**
   * A command as one that is killed when this JVM ends; its standard input, which says when that
   * is, must stay open.
   */
  public static List<String> guarded(String name, List<String> command) {
    List<String> guarded = new ArrayList<>(List.of("/bin/sh", "-c", GUARDED, name));
    guarded.addAll(command);
    return List.copyOf(guarded);
  }

  /** Has its standard error, which must be a pipe, read to the end in another thread. */
  public ChildProcess readErrorsWith(Consumer<BufferedReader> reader) {
    errorsRead =
        CompletableFuture.runAsync(
            () -> reader.accept(process.errorReader(StandardCharsets.UTF_8)),
            Thread.ofPlatform().name("errors-of-" + name).daemon()::start);
    return this;
  }

  public long pid() {
    return process.pid();
  }

  public boolean alive() {
    return process.isAlive();
  }

  public Path log() {
    return log.orElseThrow(() -> new IllegalStateException(name + " has no log file"));
  }

  /** Whether it has ended other than by {@link #kill} or {@link #stop}. */
  boolean hasCrashed() {
    return !alive() && !endedOnPurpose;
  }

  int exitCode() {
    return process.exitValue();
  }

  /** Says how it has ended. */
  Text crash() {
    return log.isPresent()
        ? Text.of("process.crashed-with-log", name, exitCode(), log(), endOfLog())
        : Text.of("process.crashed", name, exitCode());
  }

  /**
   * Waits until it serves.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and the end of its log when it
   *     ends before, or is not ready in time
   */
  public ChildProcess awaitReady(Duration atMost, BooleanSupplier ready) {
    boolean inTime = Await.until(atMost, () -> !alive() || ready.getAsBoolean());
    if (alive() && inTime) {
      return this;
    }
    boolean late = alive();
    kill();
    throw new RunbookException(
        RunbookError.TOOL_MISSING,
        late
            ? Text.of("process.late", name, atMost.toSeconds(), log(), endOfLog())
            : Text.of("process.ended", name, exitCode(), log(), endOfLog()));
  }

  /** Ends it with SIGKILL, as a crash would, and waits until it is gone. */
  public void kill() {
    endedOnPurpose = true;
    process.destroyForcibly();
    waitFor(Duration.ofSeconds(10));
    RUNNING.remove(this);
  }

  /** Asks it to end, and kills it when it does not within the given time. */
  public void stop(Duration atMost) {
    endedOnPurpose = true;
    // Not process.destroy(): that also closes the standard input, upon which the watcher kills it.
    process.toHandle().destroy();
    if (!waitFor(atMost)) {
      kill();
    }
    RUNNING.remove(this);
  }

  /** Resident memory in bytes; 0 where the system does not tell. */
  public long residentBytes() {
    Path status = Path.of("/proc/" + pid() + "/status");
    try {
      return Files.exists(status)
          ? Files.readAllLines(status).stream()
              .filter(line -> line.startsWith("VmRSS:"))
              .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
              .sum()
          : 0;
    } catch (IOException ended) {
      return 0;
    }
  }

  /** Kills it: whatever runs here goes on after a crash. */
  @Override
  public void close() {
    kill();
  }

  private boolean waitFor(Duration atMost) {
    try {
      var _ =
          LoadAwareDeadline.after(atMost)
              .await(CompletableFuture.allOf(process.onExit(), errorsRead));
      return true;
    } catch (TimeoutException | ExecutionException stillThere) {
      return false;
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private String endOfLog() {
    return endOf(log());
  }

  /** The last lines of a log. */
  public static String endOf(Path log) {
    try {
      List<String> lines =
          new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList();
      return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + log, e);
    }
  }

  private static void killAll() {
    RUNNING.forEach(child -> {
      child.endedOnPurpose = true;
      child.process.destroyForcibly();
    });
  }
}
