package dev.tasuki.cli.local;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.install.EmbeddedTemporal;
import dev.tasuki.cli.install.TemporalProgram;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.ClassArchive;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.JavaOptions;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.processes.Supervisor;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The Temporal, the worker and the starter of one run. They die with the command, so that nothing
 * is changed while nobody watches.
 */
final class LocalServices implements AutoCloseable {
  static final String DATABASE = "data/temporal.db";

  /** For a quick start. */
  static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx512m",
          "-XX:MetaspaceSize=160m",
          "-XX:ReservedCodeCacheSize=128m",
          "-Xss512k",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+ExitOnOutOfMemoryError",
          "-Xlog:disable",
          "-Xlog:all=off");

  private static final String TEMPORAL = "temporal";
  private static final String SERVICES = "worker+starter";
  private static final Duration ROUND = Duration.ofMillis(100);
  private static final Duration TO_START = Duration.ofMinutes(5);
  private static final int MOST_CRASHES = 3;

  private final RunFileCommand command;
  private final RunFolder folder;
  private final LocalSettings settings;
  private final Installation installation;
  private final Supervisor supervisor = new Supervisor(InstantSource.system());
  private Optional<Launched> launched = Optional.empty();
  private boolean retentionIsSet;

  private record Launched(
      TasukiConfiguration configuration,
      EmbeddedTemporal temporal,
      TemporalProgram program,
      Api api) {}

  LocalServices(RunFileCommand command, RunFolder folder) {
    this.command = command;
    this.folder = folder;
    this.settings = new LocalSettings(command, folder);
    this.installation = new ChildJvm(command.terminal(), command.language()).installation();
  }

  /** Starts all three without waiting, and returns their configuration. */
  TasukiConfiguration launch(SavedRun run, boolean aborting)
      throws IOException, InterruptedException {
    int port = Ports.free();
    LocalRun local = settings.write(run, aborting, port);
    Path database = folder.resolve(DATABASE);
    TemporalProgram program =
        TemporalProgram.choose(TemporalProgram.candidates(installation.home(), command), database);
    program.recordFor(database);
    EmbeddedTemporal temporal = new EmbeddedTemporal(database, LocalSettings.NAMESPACE, port);
    supervisor.start(TEMPORAL, () -> logged(TEMPORAL, temporal.server(program)));
    supervisor.start(SERVICES, () -> logged(SERVICES, builder(run.target())));
    // The first reading is slow, so the parts start meanwhile.
    TasukiConfiguration configuration = settings.read(local);
    URI starter = URI.create("http://127.0.0.1:" + configuration.starter().port() + "/");
    Api api =
        new Api(
            starter, settings.token(), Optional.empty(), Outbound.of(Map.of()), command.language());
    launched = Optional.of(new Launched(configuration, temporal, program, api));
    return configuration;
  }

  /** Asks the starter while the worker is still starting. The request must be safe to repeat. */
  <T> T askEarly(Function<Api, T> request) throws IOException, InterruptedException {
    await(List.of(configuration().starter().managementPort()));
    try {
      return request.apply(api());
    } catch (CliException e) {
      if (e.code() != ExitCode.CANNOT_REACH) {
        throw e;
      }
      // A worker that cannot start takes the starter with it, and this says why.
      awaitReady();
      return request.apply(api());
    }
  }

  void awaitReady() throws IOException, InterruptedException {
    await(
        List.of(
            configuration().worker().managementPort(), configuration().starter().managementPort()));
    ClassArchive.confirm();
  }

  private void await(List<Integer> managementPorts) throws IOException, InterruptedException {
    Launched all = launched.orElseThrow();
    LoadAwareDeadline deadline = LoadAwareDeadline.after(TO_START);
    while (!retentionIsSet
        && !(all.temporal().listens() && all.temporal().setRetention(all.program()))) {
      pauseFor(TEMPORAL, deadline);
    }
    retentionIsSet = true;
    while (!managementPorts.stream().allMatch(LocalServices::isReady)) {
      pauseFor(SERVICES, deadline);
    }
  }

  private TasukiConfiguration configuration() {
    return launched.orElseThrow().configuration();
  }

  Api api() {
    return launched.orElseThrow().api();
  }

  /** Starts the run, unless it has been started. A start whose answer was lost is joined. */
  String runId(SavedRun run) throws IOException {
    Optional<String> known = folder.runId();
    if (known.isPresent()) {
      return known.get();
    }
    String key = run.started().toString();
    String id = api().postOnce("runs", run.start(), key, StartAnswer.class).value().id();
    folder.saveRunId(id);
    return id;
  }

  /** Restarts a part that has crashed, and ends the command if one keeps crashing. */
  void keepRunning(Terminal terminal) {
    for (Supervisor.PartFailure failure : supervisor.restartCrashed()) {
      if (failure.inARow() >= MOST_CRASHES) {
        throw failed("local.part.crashes", failure.name());
      }
      terminal.complain(failure.text().in(command.language()));
    }
  }

  CliException silent(CliException cause) {
    return new CliException(
        ExitCode.CANNOT_REACH, command.text("local.part.silent", folder.resolve("logs")), cause);
  }

  @Override
  public void close() {
    launched.ifPresent(all -> all.api().close());
    supervisor.close();
  }

  private ProcessBuilder builder(PinnedTarget target) {
    Map<String, String> environment = command.terminal().environment();
    List<String> options = new ArrayList<>(JVM_OPTIONS);

    options.addAll(installation.archivingCombined("run", environment));
    List<String> line =
        new ArrayList<>(
            installation.command(Program.COMBINED, JavaOptions.of(options, environment)));
    line.addAll(List.of("--config", settings.generatedFile().toString()));
    ProcessBuilder builder = new ProcessBuilder(line);
    builder.environment().put(LocalRun.VARIABLE, settings.localFile().toString());
    UserAws.apply(target.awsVariables(), target.namedProfile(), builder.environment());
    return builder;
  }

  private ChildProcess logged(String name, ProcessBuilder builder) {
    builder
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()));
    return ChildProcess.service(name, builder);
  }

  private Path log(String name) {
    return folder.resolve("logs/" + name + ".log");
  }

  private static boolean isReady(int port) {
    return Http.ok("http://127.0.0.1:" + port + "/health/ready");
  }

  private void pauseFor(String part, LoadAwareDeadline deadline) throws InterruptedException {
    Thread.sleep(ROUND);
    keepRunning(command.terminal());
    if (deadline.hasPassed()) {
      throw failed("local.part.late", part);
    }
  }

  /** It quotes the log, since the folder of a run that has not started is removed. */
  private CliException failed(String key, String part) {
    String advice = folder.isCommitted() ? "\n" + command.text("local.part.repeat") : "";
    return new CliException(
        ExitCode.CANNOT_REACH,
        command.text(key, part) + "\n" + ChildProcess.endOf(log(part)) + advice);
  }
}
