package dev.tasuki.cli.incident;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.runs.terminal.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code tasuki incident} by which an incident is led. */
final class IncidentLeading {
  private IncidentLeading() {}

  @Command(
      name = "acknowledge",
      description = "Acknowledges a page; the first to do so becomes commander.")
  static final class Acknowledge extends OneIncidentCommand {
    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Acknowledge());
    }
  }

  @Command(
      name = "status-update",
      description = "Posts a status update, and restarts the time until the next is due.")
  static final class Update extends OneIncidentCommand {
    @Parameters(index = "1..*", arity = "1..*", paramLabel = "TEXT", description = "The update.")
    List<String> words = new ArrayList<>();

    @Option(
        names = "--customer",
        description = "Records an update for customers, partners or the press.")
    boolean customer;

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.StatusUpdate(joined(words), customer));
    }
  }

  @Command(
      name = "severity",
      description = "Changes the severity. Only the commander may lower it, with a reason.")
  static final class Severity extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "SEV", description = "sev1 to sev4.")
    String severity = "";

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "TEXT", description = "The reason.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(
          new IncidentCommand.SetSeverity(
              IncidentOpenCommand.severity(severity, this), joined(words)));
    }
  }

  @Command(name = "phase", description = "Changes the phase of the response.")
  static final class Phase extends OneIncidentCommand {
    @Parameters(
        index = "1",
        paramLabel = "PHASE",
        description = "investigating, identified, mitigating, monitoring or resolved.")
    String phase = "";

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "TEXT", description = "A note.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(
          new IncidentCommand.SetPhase(
              IncidentPhase.of(phase)
                  .orElseThrow(() -> wrongUsage("cli.incident.phase", TerminalText.line(phase))),
              joined(words)));
    }
  }

  @Command(
      name = "hand-over",
      description = "Asks someone to take over; you remain commander until they accept.")
  static final class HandOver extends OneIncidentCommand {
    @Parameters(
        index = "1",
        paramLabel = "WHO",
        description = "A person or a group; your own name withdraws the offer.")
    String to = "";

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "TEXT", description = "The situation.")
    List<String> words = new ArrayList<>();

    @Option(
        names = "--hypothesis",
        paramLabel = "TEXT",
        description = "What you think the cause is.")
    String hypothesis = "";

    @Option(names = "--next", paramLabel = "TEXT", description = "The next decision.")
    String next = "";

    @Option(
        names = "--next-at",
        paramLabel = "TIME",
        description = "When it is due, such as 04:30.")
    @Nullable String nextAt;

    @Override
    public ExitCode execute() {
      return send(
          new IncidentCommand.HandOver(
              to,
              joined(words),
              hypothesis,
              next,
              Optional.ofNullable(nextAt).map(moments()::future)));
    }
  }

  @Command(name = "take", description = "Takes over as incident commander.")
  static final class Take extends OneIncidentCommand {
    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "TEXT",
        description = "What you have understood.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Take(joined(words)));
    }
  }

  @Command(
      name = "deputy",
      description = "Names the deputy, who is paged first to relieve the commander.")
  static final class Deputy extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "PERSON", description = "Name of a member.")
    String person = "";

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Deputy(person));
    }
  }

  @Command(name = "page", description = "Pages a person or a group until someone acknowledges.")
  static final class Call extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "WHO", description = "A person, or a group with @.")
    String who = "";

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "TEXT", description = "The reason.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Call(who, joined(words)));
    }
  }

  @Command(
      name = "close",
      description =
          "Closes the incident, unless a run, failed rollback, cleanup item or regulatory notification is open.")
  static final class Close extends OneIncidentCommand {
    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "TEXT",
        description = "The reason; required if the incident is not resolved.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Close(joined(words)));
    }
  }
}
