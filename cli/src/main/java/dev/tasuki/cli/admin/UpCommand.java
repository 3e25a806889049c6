package dev.tasuki.cli.admin;

import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Supervisor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "up",
    description = {
      "Runs Tasuki on this machine.",
      "Without --config it also runs Temporal and fake targets."
    },
    subcommands = UpCommand.Scenario.class)
public final class UpCommand extends TerminalCommand {
  @Option(names = "--config", paramLabel = "FILE", description = "Path to tasuki.yml.")
  @Nullable Path config;

  @Option(
      names = "--temporal",
      paramLabel = "ADDRESS",
      description = "host:port of Temporal. Overrides tasuki.yml.")
  @Nullable String temporal;

  @Option(
      names = "--aws",
      paramLabel = "FILE",
      description = "A scenario file with the responses and faults of the fake AWS.")
  @Nullable Path aws;

  @Option(
      names = "--runbooks",
      paramLabel = "FOLDER",
      description = "Your runbooks, which are loaded again whenever a file changes. Repeatable.")
  List<Path> runbooks = new ArrayList<>();

  @Option(
      names = "--settings",
      paramLabel = "FILE",
      description =
          "Your runbook-settings, systems, runners, plug-ins and workflows, which are loaded again whenever they change.")
  @Nullable Path settings;

  @Mixin ClusterOption cluster = new ClusterOption();

  @Override
  public ExitCode execute() throws InterruptedException {
    if (config == null) {
      if (temporal != null) {
        throw wrongUsage("cli.up.temporal");
      }
      List<String> up = new ArrayList<>(List.of("up"));
      up.addAll(cluster.arguments(this));
      if (aws != null) {
        up.addAll(List.of("--aws", aws.toString()));
      }
      if (settings != null) {
        if (!Files.isRegularFile(settings)) {
          throw wrongUsage("cli.up.settings", settings);
        }
        up.addAll(List.of("--settings", settings.toString()));
      }
      for (Path folder : runbooks) {
        if (!Files.isDirectory(folder)) {
          throw wrongUsage("cli.up.folder", folder);
        }
        up.addAll(List.of("--runbooks", folder.toString()));
      }
      return SandboxProcess.run(up, terminal());
    }
    if (aws != null) {
      throw wrongUsage("cli.up.aws");
    }
    if (settings != null) {
      throw wrongUsage("cli.up.own-settings");
    }
    if (!runbooks.isEmpty()) {
      throw wrongUsage("cli.up.own");
    }
    SortedMap<String, String> more = new TreeMap<>();
    if (temporal != null) {
      more.put("TASUKI_TEMPORAL_ADDRESS", temporal);
    }
    return runServices(List.of("--config", config.toString()), more);
  }

  /** Runs a worker and the starter until one of them ends. */
  private ExitCode runServices(List<String> arguments, SortedMap<String, String> more)
      throws InterruptedException {
    ChildJvm jvm = new ChildJvm(terminal(), language());
    jvm.installation().requireWhole();
    try (Supervisor supervisor = new Supervisor(InstantSource.system())) {
      supervisor.closeAtShutdown();
      for (Program program : List.of(Program.WORKER, Program.STARTER)) {
        supervisor.start(
            program.module(),
            () -> ChildProcess.service(program.module(), jvm.service(program, arguments, more)));
      }
      Supervisor.PartFailure failure = supervisor.awaitCrash();
      terminal().complain(failure.reason().in(terminal().language()));
      return ApplicationCommand.exit(failure.exitCode());
    }
  }

  @Command(name = "scenario", description = "Causes a failure in the running sandbox.")
  public static final class Scenario extends TerminalCommand {
    @Parameters(
        paramLabel = "NAME",
        description = "Such as node or db. \"list\" shows all scenarios.")
    String name = "";

    @Override
    public ExitCode execute() {
      return SandboxProcess.run(List.of("up", "--scenario", name), terminal());
    }
  }
}
