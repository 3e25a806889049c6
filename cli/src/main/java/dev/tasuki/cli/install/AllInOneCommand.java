package dev.tasuki.cli.install;

import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.JavaOptions;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.configuration.reload.ConfigurationWatch;
import dev.tasuki.configuration.reload.FileState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "server",
    description = {
      "Runs a worker, the starter and, with temporal.database, Temporal as one service.",
      "It restarts a part that ends, and the worker and the starter when tasuki.yml needs that."
    })
public final class AllInOneCommand extends ConfiguredCommand {
  private static final String TEMPORAL = "Temporal";
  private static final List<Program> SERVICES = List.of(Program.WORKER, Program.STARTER);
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final int WRONG_SETTINGS = 2;

  /** For a small team: little memory and a quick start. JAVA_OPTS comes after them. */
  private static final List<String> SMALL =
      List.of(
          "-Xms24m",
          "-Xmn8m",
          "-XX:TrimNativeHeapInterval=30000",
          "-XX:-ShrinkHeapInSteps",
          "-Xmx256m",
          "-Xss512k",
          "-Dio.netty.allocator.type=unpooled",
          "-Dio.grpc.netty.shaded.io.netty.allocator.maxOrder=5",
          "-XX:CompileThresholdScaling=5",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseCompactObjectHeaders",
          "-XX:MinHeapFreeRatio=10",
          "-XX:MaxHeapFreeRatio=30",
          "-XX:+ExitOnOutOfMemoryError");

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "Does as init --from whenever this file changes. The Helm chart uses it.")
  Optional<Path> from = Optional.empty();

  @Option(names = "--user", paramLabel = "NAME", description = "With --from, the first member.")
  String user = "admin";

  @Override
  public ExitCode execute() throws IOException, InterruptedException {
    Path file = found().orElseThrow(() -> wrongUsage("server.no-settings"));
    TasukiConfiguration configuration = terminal().configuration(file);
    Installation installation = new ChildJvm(terminal(), messages()).installation();
    // Before anything is fetched or started, this says if the programs are missing.
    SERVICES.forEach(program -> installation.command(program, SMALL));
    Optional<EmbeddedTemporal> temporal = embedded(configuration, installation);
    Path folder =
        temporal
            .map(EmbeddedTemporal::database)
            .or(() -> configuration.evidence().folder())
            .orElse(file)
            .resolveSibling("");
    SecretFile.folder(folder);
    try (ServerProcesses processes =
        ServerProcesses.claim(folder.resolve("server.lock"))
            .orElseThrow(() -> new CliException(ExitCode.NO, text("server.running", file)))) {
      Runtime.getRuntime()
          .addShutdownHook(Thread.ofPlatform().name("tasuki-end").unstarted(processes::close));
      requireFree(configuration.starter().port(), "starter.port");
      requireFree(configuration.starter().managementPort(), "starter.management-port");
      requireFree(configuration.worker().managementPort(), "worker.management-port");
      if (temporal.isPresent()) {
        requireFree(temporal.get().port(), "temporal.address");
        start(processes, temporal.get());
      }
      while (true) {
        serve(processes, temporal, installation, file);
      }
    }
  }

  /** Until the file has changed in a section that is not reloaded. */
  private void serve(
      ServerProcesses processes,
      Optional<EmbeddedTemporal> temporal,
      Installation installation,
      Path file)
      throws IOException, InterruptedException {
    TasukiConfiguration configuration = terminal().configuration(file);
    ConfigurationWatch watch =
        new ConfigurationWatch(
            file, terminal().environment(), configuration.live(), terminal().clock());
    for (Program program : SERVICES) {
      processes.start(program.module(), builder(installation, program, file));
    }
    Optional<GeneratedSettings> generated =
        from.map(source -> new GeneratedSettings(source, new SettingsFile(file, this), user));
    boolean announced = false;
    while (!needsRestart(configuration.live().state())) {
      Thread.sleep(ROUND);
      if (generated.isPresent()) {
        generated.get().follow();
      }
      watch.look();
      if (temporal.isPresent() && hasEnded(processes, TEMPORAL)) {
        start(processes, temporal.get());
      }
      for (Program program : SERVICES) {
        if (processes.exitCode(program.module()).equals(Optional.of(WRONG_SETTINGS))) {
          throw wrongUsage("server.stopped", program.module());
        }
        if (hasEnded(processes, program.module())) {
          processes.start(program.module(), builder(installation, program, file));
        }
      }
      if (!announced
          && listens(configuration.starter().port())
          && listens(configuration.worker().managementPort())) {
        announced = true;
        terminal().complain(text("server.ready", configuration.links().starter()));
      }
    }
    List<String> changed = configuration.live().state().needsRestart();
    if (!terminal()
        .configuration(file)
        .temporal()
        .database()
        .equals(temporal.map(EmbeddedTemporal::database))) {
      throw new CliException(ExitCode.NO, text("server.other-temporal"));
    }
    terminal().complain(text("server.restarting", String.join(", ", changed)));
    processes.stop(SERVICES.stream().map(Program::module).toList());
  }

  private static boolean needsRestart(FileState state) {
    return state.refused().isEmpty() && !state.needsRestart().isEmpty();
  }

  private boolean hasEnded(ServerProcesses processes, String name) {
    Optional<Integer> code = processes.exitCode(name);
    code.ifPresent(number -> terminal().complain(text("server.ended", name, number)));
    return code.isPresent();
  }

  private void start(ServerProcesses processes, EmbeddedTemporal temporal)
      throws IOException, InterruptedException {
    processes.start(TEMPORAL, temporal.server());
    while (!listens(temporal.port()) || !temporal.setRetention()) {
      if (processes.exitCode(TEMPORAL).isPresent()) {
        throw new CliException(ExitCode.CANNOT_REACH, text("server.stopped", TEMPORAL));
      }
      Thread.sleep(ROUND.dividedBy(5));
    }
  }

  private ProcessBuilder builder(Installation installation, Program program, Path file) {
    List<String> command =
        new ArrayList<>(
            installation.command(program, JavaOptions.of(SMALL, terminal().environment())));
    command.addAll(List.of("--config", file.toString()));
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    // Otherwise glibc keeps freed memory for eight threads on each core.
    builder.environment().putIfAbsent("MALLOC_ARENA_MAX", "1");
    return builder;
  }

  private Optional<EmbeddedTemporal> embedded(
      TasukiConfiguration configuration, Installation installation)
      throws IOException, InterruptedException {
    Optional<Path> database = configuration.temporal().database();
    if (database.isEmpty()) {
      return Optional.empty();
    }
    Path program =
        EmbeddedTemporal.find(installation.home(), this)
            .orElseThrow(
                () ->
                    new CliException(
                        ExitCode.CANNOT_REACH,
                        text("server.no-temporal", EmbeddedTemporal.VERSION)));
    return Optional.of(new EmbeddedTemporal(program, configuration.temporal(), database.get()));
  }

  /** Otherwise another program on that port would be taken for ours. */
  private void requireFree(int port, String setting) {
    if (listens(port)) {
      throw new CliException(ExitCode.NO, text("server.port", String.valueOf(port), setting));
    }
  }

  private static boolean listens(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException refused) {
      return false;
    }
  }
}
