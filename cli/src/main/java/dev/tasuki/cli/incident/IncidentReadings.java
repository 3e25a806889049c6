package dev.tasuki.cli.incident;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.Terminal;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands of {@code tasuki incident} that only read. */
final class IncidentReadings {
  private IncidentReadings() {}

  static ExitCode show(Api.Reply<IncidentView> reply, ServerCommand command) {
    Terminal terminal = command.terminal();
    return command.print(
        reply,
        view ->
            IncidentText.of(view, terminal.clock().instant(), terminal.language(), terminal.zone())
                .plain());
  }

  /** A language that a paper can be written in. */
  enum Language {
    en,
    ja
  }

  /** Options for exporting an incident document, which the starter renders. */
  static final class Paper {
    @Option(
        names = "--language",
        paramLabel = "en|ja",
        description = "Default: the language of tasuki.yml.")
    @Nullable Language language;

    @Option(names = "--pdf", paramLabel = "FILE", description = "Writes it as PDF to this file.")
    @Nullable Path pdf;

    ExitCode write(String path, List<String> more, ServerCommand command) {
      List<String> query = new ArrayList<>(more);
      query.add(
          "format=" + (pdf != null ? "pdf" : command.output == Output.json ? "json" : "markdown"));
      if (language != null) {
        query.add("language=" + language);
      }
      byte[] paper = command.api().bytes(path + "?" + String.join("&", query));
      if (pdf == null) {
        command
            .terminal()
            .out()
            .print(new String(paper, StandardCharsets.UTF_8).stripTrailing() + "\n");
        command.terminal().out().flush();
        return ExitCode.DONE;
      }
      try {
        Files.write(pdf, paper);
      } catch (IOException e) {
        throw new CliException(ExitCode.NO, command.text("cli.incident.unwritten", pdf), e);
      }
      command.terminal().print(command.text("cli.incident.written", pdf) + "\n");
      return ExitCode.DONE;
    }
  }

  @Command(name = "list", description = "Lists the open incidents, newest first.")
  static final class Listing extends ServerCommand {
    @Option(names = "--all", description = "Includes closed incidents.")
    boolean all;

    @Override
    public ExitCode execute() {
      Wording words = new Wording(terminal().language(), terminal().zone());
      return printList(
          "cli.incident",
          api().list(all ? "incidents?all=true" : "incidents", IncidentView.class),
          (table, one) ->
              table.row(
                  TerminalText.line(one.id()),
                  one.severity().word(),
                  IncidentWords.phase(one.phase(), terminal().language()),
                  TerminalText.line(
                      one.commander().map(IncidentView.Said::by).orElse("-")
                          + (one.unconfirmed() ? "?" : "")),
                  time(one.opened()),
                  TerminalText.line(words.headline(one.opening().drill(), one.opening().title()))));
    }
  }

  @Command(
      name = "show",
      description = "Shows the status of an incident, and what it is waiting for.")
  static final class Show extends OneIncidentCommand {
    @Override
    public ExitCode execute() {
      return show(api().get(path(), IncidentView.class), this);
    }
  }

  @Command(name = "log", description = "Shows the full timeline of an incident.")
  static final class Log extends OneIncidentCommand {
    @Override
    public ExitCode execute() {
      IncidentView view = api().get(path(), IncidentView.class).value();
      Wording words = new Wording(terminal().language(), terminal().zone());
      terminal()
          .print(
              output == Output.json
                  ? Json.write(view.log()) + "\n"
                  : view.log().stream()
                      .map(entry -> words.entry(entry, view.runs()))
                      .map(line -> TerminalText.line(line, Integer.MAX_VALUE) + "\n")
                      .collect(Collectors.joining()));
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "summary",
      description = "Summarizes what is known, decided and changed, for responders who join late.")
  static final class Summary extends OneIncidentCommand {
    @Option(names = "--worded", description = "Adds a summary by the AI model of tasuki.yml.")
    boolean worded;

    @Override
    public ExitCode execute() {
      String language = terminal().language().getLanguage().equals("ja") ? "ja" : "en";
      String query =
          "?language=%s&zone=%s&worded=%s"
              .formatted(language, Api.encoded(terminal().zone().getId()), worded);
      Api.Reply<IncidentText> reply = api().get(path() + "/summary" + query, IncidentText.class);
      return print(reply, IncidentText::plain);
    }
  }

  @Command(name = "report", description = "Writes the incident report as Markdown, JSON or PDF.")
  static final class Report extends OneIncidentCommand {
    @Mixin Paper paper = new Paper();

    @Override
    public ExitCode execute() {
      return paper.write(path() + "/report", List.of(), this);
    }
  }

  @Command(
      name = "metrics",
      description = "Shows response times, runs by runbook and load by responder for a quarter.")
  static final class Metrics extends ServerCommand {
    @Mixin Paper paper = new Paper();

    @Option(
        names = "--from",
        paramLabel = "DAY",
        description = "The first day of another period, such as 2026-10-01.")
    @Nullable String from;

    @Option(
        names = "--until",
        paramLabel = "DAY",
        description = "The day after the period. Default: three months after its first day.")
    @Nullable String until;

    @Override
    public ExitCode execute() {
      List<String> period = new ArrayList<>();
      Optional.ofNullable(from).ifPresent(day -> period.add("from=" + Api.encoded(day)));
      Optional.ofNullable(until).ifPresent(day -> period.add("until=" + Api.encoded(day)));
      return paper.write("incident-figures", period, this);
    }
  }
}
