package dev.tasuki.cli.author;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "describe",
    description = "Shows a runbook's changes, approvals, rollback and parameters.")
public final class DescribeCommand extends LibraryCommand {
  private static final String ANY_TARGET = "TARGET";

  @Parameters(paramLabel = "RUNBOOK", description = "Id of the runbook, or name of an action.")
  String runbook = "";

  @Option(
      names = "--details",
      description = "Also lists triggers, steps and permissions, with their expressions.")
  boolean details;

  @Option(
      names = "--manual",
      description = "Prints the kubectl and aws commands for doing it manually.")
  boolean manual;

  @Option(
      names = "-p",
      paramLabel = "NAME=VALUE",
      description = "A parameter, for --manual. Repeatable.")
  Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = "--target",
      paramLabel = "NAME",
      description = "The cluster or account whose settings count; also for --manual.")
  String target = ANY_TARGET;

  @Override
  public ExitCode execute() {
    // The id of a runbook has no dot, and the name of an action always has one.
    if (!manual && runbook.contains(".") && !runbook.matches(".*\\.ya?ml")) {
      terminal().print(new ActionText(this).described(runbook));
      return ExitCode.DONE;
    }
    CheckedRunbook found = onTarget(known(library(), runbook));
    if (manual) {
      terminal().print(manual(found));
    } else if (output == Output.json) {
      terminal().print(Json.write(found.pin()) + "\n");
    } else {
      terminal().show(new RunbookText(language(), terminal().color()).of(found, details));
    }
    return ExitCode.DONE;
  }

  private CheckedRunbook onTarget(CheckedRunbook found) {
    if (found.variants().size() == 1 || target.equals(ANY_TARGET)) {
      return found;
    }
    return configuration().stream()
        .flatMap(known -> new TargetLookup(known).all().stream())
        .filter(one ->
            one.name().equals(target) && one.kind().equals(found.definition().target().word()))
        .findFirst()
        .map(found::on)
        .orElseThrow(() ->
            new CliException(
                ExitCode.WRONG_USAGE,
                Text.of("customise.describe.no-target", target).in(terminal().language())));
  }

  private String manual(CheckedRunbook found) {
    RunbookDefinition definition = found.definition();
    ParameterValues.Checked checked = ParameterValues.check(definition, parameters);
    if (!checked.ok()) {
      List<String> complaints =
          checked.complaints().stream()
              .map(complaint -> complaint.whole().in(terminal().language()))
              .toList();
      throw new CliException(
          ExitCode.WRONG_USAGE, complaints.stream().collect(Collectors.joining("\n  ")));
    }
    return new ManualLines(
            catalogue(),
            found.pin(),
            ParameterValues.bind(definition, checked.values()),
            target,
            language())
        .text();
  }
}
