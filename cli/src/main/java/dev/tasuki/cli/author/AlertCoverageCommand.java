package dev.tasuki.cli.author;

import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "coverage",
    description =
        "Shows what each of your alert rules would start, or what it lacks. Starts nothing.")
final class AlertCoverageCommand extends ConfiguredCommand {
  @Parameters(
      paramLabel = "RULES",
      arity = "1..*",
      description =
          "Files or folders with Prometheus rules, CloudWatch alarms or Falco rules, the URL of Prometheus, or - for standard input.")
  List<String> inputs = new ArrayList<>();

  @Option(
      names = "--integration",
      paramLabel = "NAME",
      description = "The integration of tasuki.yml that receives them, if several could.")
  String integration = "";

  @Option(
      names = "--label",
      paramLabel = "NAME=VALUE",
      description = "An external label that each alert has, such as cluster=prod-a.")
  Map<String, String> labels = new TreeMap<>();

  @Option(names = "--json", description = "Prints JSON.")
  boolean json;

  @Override
  public ExitCode execute() throws IOException {
    if (found().isPresent()) {
      return run(file());
    }
    Path shippedOnly = Files.createTempFile("tasuki", ".yml");
    try {
      return run(Files.writeString(shippedOnly, "runbooks: []\n"));
    } finally {
      Files.delete(shippedOnly);
    }
  }

  private ExitCode run(Path file) {
    // This tells what is wrong with the file.
    var _ = terminal().configuration(file);
    List<String> arguments =
        new ArrayList<>(
            List.of(file.toString(), integration, json ? "json" : "text", Json.write(labels)));
    arguments.addAll(inputs);
    return ExitCode.ofChild(work(Program.ALERT_COVERAGE, "512m", arguments));
  }
}
