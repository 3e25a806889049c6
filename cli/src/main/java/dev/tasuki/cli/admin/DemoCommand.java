package dev.tasuki.cli.admin;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "demo",
    description = "Demonstrates a recovery on this machine, from alert to evidence.")
public final class DemoCommand extends TerminalCommand {
  @Option(names = "--unattended", description = "Approves automatically.")
  boolean unattended;

  @Option(names = "--keep", description = "Leaves everything running until Ctrl-C.")
  boolean keep;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      description =
          "The failure to recover from: crashloop, node, db, leaked-key, bad-deploy, volume or"
              + " cost. \"list\" shows all scenarios.")
  Optional<String> scenario = Optional.empty();

  @Mixin ClusterOption cluster = new ClusterOption();

  @Override
  public ExitCode execute() {
    List<String> arguments = new ArrayList<>(List.of("demo"));
    scenario.ifPresent(name -> arguments.addAll(List.of("--scenario", name)));
    if (unattended) {
      arguments.add("--unattended");
    }
    if (keep) {
      arguments.add("--keep");
    }
    arguments.addAll(cluster.arguments(this));
    return SandboxProcess.run(arguments, terminal());
  }
}
