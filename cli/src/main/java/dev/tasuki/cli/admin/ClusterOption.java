package dev.tasuki.cli.admin;

import dev.tasuki.cli.TerminalCommand;
import java.util.List;
import picocli.CommandLine.Option;

/** On which kind of cluster a sandbox runs. */
final class ClusterOption {
  @Option(
      names = "--kubernetes",
      paramLabel = "fake|real",
      description =
          "A fake cluster in this process (default), or a real control plane. Building the"
              + " real one needs Go and takes some minutes the first time.")
  String kubernetes = "fake";

  /** The arguments for the sandbox. "stand-in" is the former name of "fake". */
  List<String> arguments(TerminalCommand command) {
    return switch (kubernetes) {
      case "fake", "stand-in" -> List.of();
      case "real" -> List.of("--real");
      default -> throw command.wrongUsage("cluster.unknown", kubernetes);
    };
  }
}
