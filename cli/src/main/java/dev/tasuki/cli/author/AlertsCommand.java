package dev.tasuki.cli.author;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.runs.terminal.TerminalText;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "alerts",
    description = "Lists received alerts and their outcomes.",
    subcommands = {AlertsCommand.Test.class, AlertCoverageCommand.class})
public final class AlertsCommand extends ServerCommand {
  @Option(
      names = "--integration",
      paramLabel = "NAME",
      description = "Only alerts from this integration.")
  Optional<String> integration = Optional.empty();

  @Option(
      names = "--outcome",
      paramLabel = "WORD",
      description = "Only this outcome, such as started, unmatched or held-back.")
  Optional<String> outcome = Optional.empty();

  @Option(
      names = "--name",
      paramLabel = "TEXT",
      description = "Only alerts with this text in their name.")
  Optional<String> name = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of lines, up to 2000. Default: 50.")
  int limit = 50;

  @Override
  public ExitCode execute() {
    Api.Reply<List<AlertEntry>> reply =
        api()
            .list(
                "alerts?limit="
                    + limit
                    + query("integration", integration)
                    + query("outcome", outcome)
                    + query("name", name),
                AlertEntry.class);
    return printList("cli.alerts", reply, this::rows);
  }

  private void rows(TextTable listing, AlertEntry entry) {
    AlertEntry.Case what = entry.what();
    String why =
        (what.runbook().isEmpty() ? "" : what.runbook() + ": ")
            + entry.messageText().in(terminal().language());
    listing.row(
        Stream.of(
                time(entry.last()),
                what.integration(),
                what.alert(),
                what.severity(),
                Long.toString(entry.count()),
                what.outcome(),
                what.run().isEmpty() ? why : what.run())
            .map(TerminalText::line)
            .toArray(String[]::new));
  }

  private static String query(String key, Optional<String> value) {
    return value.map(text -> "&" + key + "=" + URLEncoder.encode(text, UTF_8)).orElse("");
  }

  @Command(
      name = "test",
      description = "Shows which runbooks an alert would start, and why. Starts nothing.")
  static final class Test extends ConfiguredCommand {
    private static final long MOST_BYTES = 8 * 1024 * 1024;

    @Parameters(paramLabel = "FILE", description = "A file with the body of a webhook request.")
    Path post = Path.of("");

    @Option(
        names = "--source",
        required = true,
        paramLabel = "NAME",
        description = "A source, such as alertmanager or sns, or an integration of tasuki.yml.")
    String source = "";

    @Option(names = "--json", description = "Prints JSON.")
    boolean json;

    @Override
    public ExitCode execute() throws IOException {
      if (!Files.isRegularFile(post) || !Files.isReadable(post) || Files.size(post) > MOST_BYTES) {
        throw wrongUsage("cli.alerts.file", post);
      }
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
      SortedMap<String, Integration> all = terminal().configuration(file).alerts();
      List<String> meant =
          all.containsKey(source)
              ? List.of(source)
              : all.values().stream()
                  .filter(one -> one.source().equals(source))
                  .map(Integration::name)
                  .toList();
      if (meant.size() > 1) {
        throw wrongUsage("cli.alerts.several", source, String.join(", ", meant));
      }
      if (meant.isEmpty() && !AlertSettings.SOURCES.contains(source)) {
        throw wrongUsage("cli.alerts.source", source, String.join(", ", AlertSettings.SOURCES));
      }
      return ExitCode.ofChild(
          work(
              Program.ALERT_SIMULATION,
              "256m",
              List.of(
                  post.toString(),
                  file.toString(),
                  source,
                  String.join("", meant),
                  json ? "json" : "text")));
    }
  }
}
