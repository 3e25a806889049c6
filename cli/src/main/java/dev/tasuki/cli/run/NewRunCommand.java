package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ServerCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command about a run that is not started yet. */
abstract class NewRunCommand extends ServerCommand {
  @Parameters(paramLabel = "RUNBOOK", description = "Id of the runbook.")
  String runbook = "";

  @Option(names = "-p", paramLabel = "NAME=VALUE", description = "A parameter. Repeatable.")
  Map<String, String> parameters = new LinkedHashMap<>();

  @Option(names = "--file", paramLabel = "NAME=PATH", description = GivenFiles.DESCRIPTION)
  Map<String, String> files = new LinkedHashMap<>();

  @Option(
      names = "--target",
      paramLabel = "NAME",
      description = "The cluster, account or ring. Optional if only one fits.")
  @Nullable String target;

  /** Uploads the files, and returns the values of all parameters. */
  final SortedMap<String, Object> uploaded(Api api) {
    GivenFiles given = new GivenFiles(this, files);
    SortedMap<String, Object> values = given.beside(parameters);
    given.upload(api);
    return values;
  }
}
