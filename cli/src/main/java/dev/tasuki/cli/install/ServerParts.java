package dev.tasuki.cli.install;

import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.LastGoodSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.JavaOptions;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.journal.store.KeptRunbooks;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Supervisor;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts the parts of {@code tasuki server} under a supervisor, all with the same settings. */
final class ServerParts implements AutoCloseable {
  private static final String TEMPORAL = "Temporal";
  private static final String SERVICES = "worker+starter";
  private static final Duration ROUND = Duration.ofMillis(100);
  private static final Duration TO_START = Duration.ofMinutes(8);
  private static final int WRONG_SETTINGS = 2;
  private static final int ATTEMPTS_TO_START = 3;

  /** For a small team: little memory and a quick start. JAVA_OPTS comes after them. */
  private static final List<String> SMALL =
      List.of(
          "-Xms48m",
          "-Xmn8m",
          "-XX:TrimNativeHeapInterval=30000",
          "-XX:-ShrinkHeapInSteps",
          "-Xmx448m",
          "-Xss512k",
          "-Dio.netty.allocator.type=unpooled",
          "-Dio.grpc.netty.shaded.io.netty.allocator.maxOrder=5",
          "-XX:CompileThresholdScaling=5",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseCompactObjectHeaders",
          "-XX:MinHeapFreeRatio=2",
          "-XX:MaxHeapFreeRatio=5",
          "-XX:MarkSweepDeadRatio=0",
          "-XX:MetaspaceSize=192m",
          "-Xlog:cds*=off",
          "-Xlog:aot*=off",
          "-XX:+ExitOnOutOfMemoryError");

  private final TerminalCommand command;
  private final Path file;
  private final Path lastGood;
  private final Installation installation;
  private final List<Path> temporalPrograms;
  private final Supervisor supervisor = new Supervisor(InstantSource.system());
  private final Instant began = Instant.now();
  private Optional<EmbeddedTemporal> temporal = Optional.empty();

  /** Finds the programs, and starts nothing yet. */
  ServerParts(TerminalCommand command, Path file, Path folder, boolean embedsTemporal)
      throws IOException, InterruptedException {
    this.command = command;
    this.file = file;
    this.lastGood = folder.resolve("server.settings.json");
    this.installation = new ChildJvm(command.terminal(), command.language()).installation();
    // Before anything is fetched, this says if the programs are missing.
    var _ = installation.command(Program.COMBINED, SMALL);
    this.temporalPrograms =
        embedsTemporal ? TemporalProgram.candidates(installation.home(), command) : List.of();
    supervisor.closeAtShutdown();
  }

  /** Refuses settings that are known not to start, before anything is stopped for them. */
  void check(TasukiConfiguration settings, List<ServerPort> ours) {
    List<ServerPort> earlier = new ArrayList<>();
    for (ServerPort port : ServerPort.all(settings)) {
      String number = String.valueOf(port.number());
      for (ServerPort other : earlier) {
        if (other.number() == port.number()) {
          throw new CliException(
              ExitCode.NO,
              command.text("cli.server.same-port", other.setting(), port.setting(), number));
        }
      }
      earlier.add(port);
      // Otherwise another program on that port would be taken for ours.
      if (ours.stream().noneMatch(own -> own.number() == port.number()) && port.listens()) {
        throw new CliException(
            ExitCode.NO, command.text("cli.server.port", number, port.setting()));
      }
    }
    Optional<EmbeddedTemporal> wanted = EmbeddedTemporal.of(settings);
    if (temporal.isPresent() && wanted.isPresent() && !wanted.equals(temporal)) {
      var _ = TemporalProgram.choose(temporalPrograms, wanted.get().database());
    }
  }

  /** Starts or restarts the parts and waits until they listen. Throws if one cannot start. */
  void start(TasukiConfiguration settings) throws IOException, InterruptedException {
    LoadAwareDeadline deadline = LoadAwareDeadline.after(TO_START);
    stopServices();
    Optional<EmbeddedTemporal> changed = changedTemporal(settings);
    if (changed.isPresent()) {
      startWithTemporal(changed.get(), settings, deadline);
    } else {
      startServices(settings);
    }
    copyWebUi(settings);
    for (ServerPort port : ServerPort.all(settings)) {
      while (!port.listens()) {
        pauseFor(port, deadline);
      }
    }
  }

  /** Goes back to settings that have worked. It does not wait, and never gives up on a part. */
  void restore(TasukiConfiguration settings) {
    stopServices();
    changedTemporal(settings).ifPresent(this::startTemporal);
    startServices(settings);
  }

  void restartCrashed() {
    supervisor.restartCrashed().forEach(this::report);
  }

  @Override
  public void close() {
    supervisor.close();
  }

  private Optional<EmbeddedTemporal> changedTemporal(TasukiConfiguration settings) {
    return EmbeddedTemporal.of(settings).filter(wanted -> !temporal.equals(Optional.of(wanted)));
  }

  private void startWithTemporal(
      EmbeddedTemporal wanted, TasukiConfiguration settings, LoadAwareDeadline deadline)
      throws IOException, InterruptedException {
    Path database = wanted.database();
    TemporalProgram program = TemporalProgram.choose(temporalPrograms, database);
    if (!Files.exists(database)) {
      program.recordFor(database);
    } else if (TemporalProgram.recorded(database).isEmpty()) {
      command
          .terminal()
          .complain(
              command.text("cli.server.unrecorded", database, program.path(), program.server()));
    }
    startTemporal(wanted);
    // They take longer than Temporal to start.
    startServices(settings);
    ServerPort port = ServerPort.of(wanted);
    while (!port.listens() || !wanted.setRetention(program)) {
      pauseFor(port, deadline);
    }
    program.recordFor(database);
  }

  /** Runs do not need the Web UI, so the server starts without it too. */
  private void copyWebUi(TasukiConfiguration settings) throws InterruptedException {
    Optional<Path> files = WebUi.files(settings);
    if (files.isEmpty() || temporal.isEmpty()) {
      return;
    }
    try {
      WebUiCopy.renew(
          files.get(), TemporalProgram.choose(temporalPrograms, temporal.get().database()));
    } catch (IOException | RunbookException e) {
      command
          .terminal()
          .complain(command.text("cli.server.no-web-ui", files.get(), CauseText.ofFile(e)));
    }
  }

  /** The program is chosen at each restart, because it may have been upgraded in the meantime. */
  private void startTemporal(EmbeddedTemporal wanted) {
    supervisor.stop(List.of(TEMPORAL));
    temporal = Optional.of(wanted);
    supervisor.start(
        TEMPORAL,
        () ->
            ChildProcess.serviceInOwnGroup(
                    TEMPORAL,
                    wanted
                        .server(TemporalProgram.choose(temporalPrograms, wanted.database()))
                        .redirectError(ProcessBuilder.Redirect.PIPE))
                .readErrorsWith(log -> TemporalLog.copy(log, this::log)));
  }

  private void stopServices() {
    supervisor.stop(List.of(SERVICES));
  }

  private void startServices(TasukiConfiguration settings) {
    supervisor.start(SERVICES, () -> launch(settings));
  }

  private ChildProcess launch(TasukiConfiguration settings) {
    try {
      String text = Json.write(LastGoodSettings.of(settings.live()));
      // Writing only what has changed lets a part come back on a full disk.
      if (!Files.exists(lastGood)
          || !Arrays.equals(Files.readAllBytes(lastGood), text.getBytes(StandardCharsets.UTF_8))) {
        SecretFile.replace(lastGood, text);
      }
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TOOL_MISSING,
          Text.of("process.start", SERVICES, lastGood, CauseText.message(e)),
          e);
    }
    Map<String, String> environment = command.terminal().environment();
    List<String> ours = new ArrayList<>(SMALL);

    // The first process of a container has no cache that would outlive it.
    if (ProcessHandle.current().pid() != 1) {
      ours.addAll(installation.archivingCombined("server", environment));
    }
    List<String> options = new ArrayList<>(JavaOptions.of(ours, environment));
    // A starter that comes back keeps its runbooks, and loads no edit on the side.
    options.add("-D" + KeptRunbooks.SINCE + "=" + began);
    List<String> line = new ArrayList<>(installation.command(Program.COMBINED, options));
    line.addAll(List.of("--config", file.toString()));
    ProcessBuilder builder = new ProcessBuilder(line).inheritIO();
    builder.environment().put(LastGoodSettings.VARIABLE, lastGood.toString());
    // Otherwise glibc keeps freed memory for eight threads on each core.
    builder.environment().putIfAbsent("MALLOC_ARENA_MAX", "1");
    return ChildProcess.service(SERVICES, builder);
  }

  /** Waits one round of a start, during which every part is watched. */
  private void pauseFor(ServerPort port, LoadAwareDeadline deadline) throws InterruptedException {
    Thread.sleep(ROUND);
    for (Supervisor.PartFailure failure : supervisor.restartCrashed()) {
      boolean refused = failure.exitCode() == WRONG_SETTINGS && !failure.name().equals(TEMPORAL);
      if (refused || failure.inARow() >= ATTEMPTS_TO_START) {
        throw new CliException(
            refused ? ExitCode.WRONG_USAGE : ExitCode.CANNOT_REACH,
            command.text("cli.server.stopped", failure.name()));
      }
      report(failure);
    }
    if (deadline.hasPassed()) {
      throw new CliException(
          ExitCode.CANNOT_REACH,
          command.text("cli.server.late", port.setting(), TO_START.toMinutes()));
    }
  }

  private void log(String line) {
    command.terminal().err().println(line);
    command.terminal().err().flush();
  }

  private void report(Supervisor.PartFailure failure) {
    command.terminal().complain(failure.text().in(command.terminal().language()));
  }
}
