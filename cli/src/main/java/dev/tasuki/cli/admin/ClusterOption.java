package dev.tasuki.cli.admin;

import dev.tasuki.cli.TerminalCommand;
import java.util.List;
import picocli.CommandLine.Option;

/** On which kind of cluster a sandbox runs. */
final class ClusterOption {
  @Option(
      names = "--kubernetes",
      paramLabel = "fake|real|containers",
      description =
          "A fake cluster in this process (default); a real control plane with simulated nodes,"
              + " which Go builds in some minutes the first time; or real nodes that run"
              + " containers, which need root on Linux.")
  String kubernetes = "fake";

  /** The arguments for the sandbox. */
  List<String> arguments(TerminalCommand command) {
    return switch (kubernetes) {
      case "fake" -> List.of();
      case "real" -> List.of("--real");
      case "containers" -> List.of("--containers");
      default -> throw command.wrongUsage("cli.cluster.unknown", kubernetes);
    };
  }
}
