package dev.tasuki.cli.admin;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "tools",
    description = "Downloads Helm and Kustomize, and the tools that the demo and the tests need.")
public final class ToolsCommand extends TerminalCommand {
  @Option(
      names = "--kubernetes",
      description =
          "Also builds a real Kubernetes control plane. Needs Go and ten minutes or more.")
  boolean kubernetes;

  @Option(
      names = "--render",
      description = "Downloads only Helm and Kustomize, which a worker needs for fixes in Git.")
  boolean render;

  @Option(
      names = "--temporal",
      description =
          "Downloads only Temporal, which \"tasuki run\" and \"tasuki server\" need. It can be combined with --render.")
  boolean temporal;

  @Option(
      names = "--into",
      paramLabel = "FOLDER",
      description =
          "Puts these programs into this folder instead of your cache. Every user's worker"
              + " finds them in the installation's folder lib.")
  @Nullable Path into;

  @Override
  public ExitCode execute() {
    List<String> arguments = new ArrayList<>(List.of("tools"));
    if (kubernetes) {
      arguments.add("--kubernetes");
    }
    if (render) {
      arguments.add("--render");
    }
    if (temporal) {
      arguments.add("--temporal");
    }
    if (into != null) {
      arguments.addAll(List.of("--into", into.toString()));
    }
    return SandboxProcess.run(arguments, terminal());
  }
}
