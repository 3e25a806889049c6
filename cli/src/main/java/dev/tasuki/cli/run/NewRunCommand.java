package dev.tasuki.cli.run;

import dev.tasuki.cli.ServerCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command about a run that is not started yet. */
abstract class NewRunCommand extends ServerCommand {
  @Parameters(paramLabel = "RUNBOOK", description = "Id of the runbook.")
  String runbook = "";

  @Option(names = "-p", paramLabel = "NAME=VALUE", description = "A parameter. Repeatable.")
  Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = "--target",
      paramLabel = "NAME",
      description = "The cluster, account or ring. Optional if only one fits.")
  @Nullable String target;
}
