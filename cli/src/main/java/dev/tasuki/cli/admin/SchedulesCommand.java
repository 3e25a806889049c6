package dev.tasuki.cli.admin;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.LocalTimes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "schedules",
    description = "Lists schedules with their last results and next start times.",
    subcommands = {
      SchedulesCommand.Plan.class,
      SchedulesCommand.Pause.class,
      SchedulesCommand.Resume.class,
      SchedulesCommand.LastNight.class
    })
public final class SchedulesCommand extends ServerCommand {
  @Override
  public ExitCode execute() {
    return printList("cli.schedules", api().list("schedules", ScheduleSummary.class), this::rows);
  }

  private void rows(TextTable listing, ScheduleSummary one) {
    listing.row(
        TerminalText.line(one.id()),
        TerminalText.line(one.start()),
        TerminalText.line(one.cron() + " " + one.zone()),
        one.next().map(one::time).orElse("-"),
        Long.toString(one.skipped() + one.missed()),
        text(
            one.state() == ScheduleSummary.State.ACTIVE && one.needsAttention()
                ? "schedules.attention"
                : "cli.schedules." + one.state().name().toLowerCase(Locale.ROOT),
            TerminalText.line(one.noteText().in(terminal().language()))));
    List<String> notes =
        Stream.of(
                one.problemInWords(),
                one.failuresInWords(),
                one.resultsInWords(),
                one.outlookInWords())
            .filter(it -> !it.isEmpty())
            .map(it -> TerminalText.line(LocalTimes.in(it, language(), terminal().zone()), 1_000))
            .toList();
    if (!notes.isEmpty()) {
      listing.note(String.join("\n  ", notes));
    }
  }

  @Command(
      name = "plan",
      description =
          "Previews the schedules that a starter would create, update and delete in Temporal.")
  static final class Plan extends ConfiguredCommand {
    @Override
    public ExitCode execute() {
      var _ = terminal().configuration(file());
      return ApplicationCommand.exit(
          work(Program.SCHEDULE_PLAN, "256m", List.of(file().toString())));
    }
  }

  /** An order about one schedule. */
  abstract static class OfOne extends ServerCommand {
    @Parameters(paramLabel = "SCHEDULE", description = "The name that tasuki schedules lists.")
    String id = "";

    @Option(
        names = "--reason",
        required = true,
        paramLabel = "TEXT",
        description = "The reason, recorded with the schedule.")
    String reason = "";

    final ExitCode send(boolean paused) {
      return order(api(), "schedules", new ScheduleRequest(id, paused, reason));
    }
  }

  @Command(name = "pause", description = "Keeps a schedule from starting runs.")
  static final class Pause extends OfOne {
    @Override
    public ExitCode execute() {
      return send(true);
    }
  }

  @Command(name = "resume", description = "Lets a schedule start runs again.")
  static final class Resume extends OfOne {
    @Override
    public ExitCode execute() {
      return send(false);
    }
  }

  @Command(
      name = "readiness",
      description = "Shows the problems that the last nightly check found.")
  static final class LastNight extends ServerCommand {
    @Override
    public ExitCode execute() {
      Api.Reply<ReadinessReport> reply = api().get("readiness", ReadinessReport.class);
      ReadinessReport report = reply.value();
      String shown =
          Stream.concat(
                  Stream.of(
                      text(
                          "cli.readiness.head",
                          time(report.night()),
                          report.checked(),
                          report.planned(),
                          report.tried(),
                          report.failing())),
                  report.findings().stream()
                      .map(one ->
                          TerminalText.line(
                              one.run().orElse(one.runbook() + ":" + one.target())
                                  + "  "
                                  + one.why())))
              .collect(Collectors.joining("\n"));
      terminal().print((output == Output.json ? reply.json() : shown) + "\n");
      return report.failing() == 0 && report.checked() >= report.planned()
          ? ExitCode.DONE
          : ExitCode.NO;
    }
  }
}
