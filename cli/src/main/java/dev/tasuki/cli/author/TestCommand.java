package dev.tasuki.cli.author;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.admin.ApplicationCommand;
import dev.tasuki.configuration.installation.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "test",
    description = {
      "Runs the tests of runbooks (ID.test.yaml).",
      "The real engine runs with simulated time, targets and approvers."
    })
public final class TestCommand extends LibraryCommand {
  private static final int MOST_PERCENT = 100;

  @Parameters(
      arity = "0..*",
      paramLabel = "PATH",
      description =
          "Tests, runbooks, folders, or ids of shipped runbooks. Default: the current folder.")
  List<Path> paths = new ArrayList<>();

  @Option(
      names = "--case",
      paramLabel = "NAME",
      description = "Only the case with this name. Repeatable.")
  List<String> cases = new ArrayList<>();

  @Option(
      names = "--report",
      paramLabel = "DIR",
      description = "Writes JUnit XML into this folder, a file for each runbook.")
  @Nullable Path report;

  @Option(
      names = "--min-coverage",
      paramLabel = "PERCENT",
      description =
          "Fails if the tests cover a smaller share of a runbook's steps, branches and undos.")
  int least;

  @Option(names = "--watch", description = "Runs again whenever a YAML file changes.")
  boolean watch;

  @Option(
      names = "--no-settings",
      description = "Tests the runbooks without the runbook-settings of tasuki.yml.")
  boolean noSettings;

  @Override
  public ExitCode execute() {
    if (least < 0 || least > MOST_PERCENT) {
      throw wrongUsage("cli.test.percent", least);
    }
    if (watch && output == Output.json) {
      throw wrongUsage("cli.test.watch");
    }
    List<String> arguments = new ArrayList<>();
    for (Path folder : folders()) {
      if (Files.isDirectory(folder)) {
        arguments.addAll(List.of("--folder", folder.toString()));
      }
    }
    cases.forEach(name -> arguments.addAll(List.of("--case", name)));
    if (report != null) {
      arguments.addAll(List.of("--report", report.toString()));
    }
    arguments.addAll(List.of("--min-coverage", Integer.toString(least)));
    arguments.addAll(List.of("--output", output.name()));
    if (watch) {
      arguments.add("--watch");
    }
    configurationFile().ifPresent(file -> arguments.addAll(List.of("--settings", file.toString())));
    if (noSettings) {
      arguments.add("--only-actions");
    }
    arguments.add("--");
    paths.forEach(path -> arguments.add(path.toString()));
    return ApplicationCommand.exit(work(Program.RUNBOOK_TESTS, "256m", arguments));
  }
}
