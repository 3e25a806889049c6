package dev.tasuki.cli.admin;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "tools", description = "Downloads the tools that the demo and the tests need.")
public final class ToolsCommand extends TerminalCommand {
  @Option(
      names = "--kubernetes",
      description =
          "Also builds a real Kubernetes control plane. Needs Go and ten minutes or more.")
  boolean kubernetes;

  @Override
  public ExitCode execute() {
    return Demonstration.run(
        kubernetes ? List.of("tools", "--kubernetes") : List.of("tools"), terminal());
  }
}
