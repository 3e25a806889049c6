package dev.tasuki.cli;

import dev.tasuki.incident.IncidentCommand;
import dev.tasuki.incident.IncidentPhase;
import dev.tasuki.run.TerminalText;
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

  @Command(name = "acknowledge", description = "Answers a call; the first who answers commands.")
  static final class Acknowledge extends OneIncidentCommand {
    @Override
    ExitCode execute() {
      return send(new IncidentCommand.Acknowledge());
    }
  }

  @Command(name = "news", description = "Says how it stands; the next news is due from now.")
  static final class News extends OneIncidentCommand {
    @Parameters(index = "1..*", arity = "1..*", paramLabel = "TEXT", description = "The news.")
    List<String> words = new ArrayList<>();

    @Option(names = "--outside", description = "It was told to customers, partners or the press.")
    boolean outside;

    @Override
    ExitCode execute() {
      return send(new IncidentCommand.News(joined(words), outside));
    }
  }

  @Command(
      name = "severity",
      description = "Anybody raises it; only the commander lowers it, with a reason.")
  static final class Severity extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "SEV", description = "sev1 to sev4.")
    String severity = "";

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "TEXT", description = "Why.")
    List<String> words = new ArrayList<>();

    @Override
    ExitCode execute() {
      return send(
          new IncidentCommand.SetSeverity(
              IncidentOpenCommand.severity(severity, this), joined(words)));
    }
  }

  @Command(name = "phase", description = "Says how far the response has come.")
  static final class Phase extends OneIncidentCommand {
    @Parameters(
        index = "1",
        paramLabel = "PHASE",
        description = "investigating, identified, mitigating, monitoring or resolved.")
    String phase = "";

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "TEXT", description = "A note.")
    List<String> words = new ArrayList<>();

    @Override
    ExitCode execute() {
      return send(
          new IncidentCommand.SetPhase(
              IncidentPhase.of(phase)
                  .orElseThrow(() -> wrongUsage("incident.phase", TerminalText.line(phase))),
              joined(words)));
    }
  }

  @Command(name = "hand-over", description = "Offers the command; you keep it until it is taken.")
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
    ExitCode execute() {
      return send(
          new IncidentCommand.HandOver(
              to,
              joined(words),
              hypothesis,
              next,
              Optional.ofNullable(nextAt).map(moments()::future)));
    }
  }

  @Command(name = "take", description = "Takes the command that is offered.")
  static final class Take extends OneIncidentCommand {
    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "TEXT",
        description = "What you have understood.")
    List<String> words = new ArrayList<>();

    @Override
    ExitCode execute() {
      return send(new IncidentCommand.Take(joined(words)));
    }
  }

  @Command(name = "deputy", description = "Names who is called first when another has to command.")
  static final class Deputy extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "PERSON", description = "Name of a member.")
    String person = "";

    @Override
    ExitCode execute() {
      return send(new IncidentCommand.Deputy(person));
    }
  }

  @Command(name = "call", description = "Calls a person or a group until one answers.")
  static final class Call extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "WHO", description = "A person, or a group with @.")
    String who = "";

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "TEXT", description = "What for.")
    List<String> words = new ArrayList<>();

    @Override
    ExitCode execute() {
      return send(new IncidentCommand.Call(who, joined(words)));
    }
  }

  @Command(
      name = "close",
      description = "Closes it, unless a run, a debt, a leftover or a duty is open.")
  static final class Close extends OneIncidentCommand {
    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "TEXT",
        description = "Why; needed where it is not resolved.")
    List<String> words = new ArrayList<>();

    @Override
    ExitCode execute() {
      return send(new IncidentCommand.Close(joined(words)));
    }
  }
}
