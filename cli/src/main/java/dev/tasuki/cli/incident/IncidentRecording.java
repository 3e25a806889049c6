package dev.tasuki.cli.incident;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.incidents.model.IncidentCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code tasuki incident} that add to its record. */
final class IncidentRecording {
  private IncidentRecording() {}

  @Command(name = "fact", description = "Adds a line to the timeline.")
  static final class Fact extends OneIncidentCommand {
    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "TEXT",
        description = "What was seen or done.")
    List<String> words = new ArrayList<>();

    @Option(names = "--at", paramLabel = "TIME", description = "When, such as 02:40; default: now.")
    @Nullable String at;

    @Override
    public ExitCode execute() {
      return send(
          new IncidentCommand.Fact(joined(words), Optional.ofNullable(at).map(moments()::past)));
    }
  }

  @Command(name = "attach", description = "Adds evidence, by its address or digest.")
  static final class Attach extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "REFERENCE", description = "An address or a digest.")
    String reference = "";

    @Parameters(index = "2..*", arity = "1..*", paramLabel = "TEXT", description = "What it is.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Attach(joined(words), reference));
    }
  }

  @Command(name = "link", description = "Sets a link on the incident card.")
  static final class Link extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "NAME", description = "Such as ticket or war-room.")
    String name = "";

    @Parameters(index = "2", paramLabel = "URL", description = "Where it leads.")
    String address = "";

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Link(name, address));
    }
  }

  @Command(name = "join", description = "Adds a run to the incident.")
  static final class Join extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "RUN", description = "The full id of the run.")
    String run = "";

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Join(run));
    }
  }

  @Command(name = "aware", description = "Starts the deadlines of regulatory notifications.")
  static final class Aware extends OneIncidentCommand {
    @Parameters(
        index = "1",
        paramLabel = "TRIGGER",
        description = "What is known, such as personal-data.")
    String trigger = "";

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "TEXT", description = "A note.")
    List<String> words = new ArrayList<>();

    @Option(
        names = "--since",
        paramLabel = "TIME",
        description = "When it first became known; default: now.")
    @Nullable String since;

    @Override
    public ExitCode execute() {
      return send(
          new IncidentCommand.Aware(
              trigger, Optional.ofNullable(since).map(moments()::past), joined(words)));
    }
  }

  @Command(name = "reported", description = "Records that a regulatory notification was submitted.")
  static final class Reported extends OneIncidentCommand {
    @Parameters(
        index = "1",
        paramLabel = "NOTIFICATION",
        description = "As the incident shows it, such as appi-prompt.")
    String notification = "";

    @Parameters(
        index = "2..*",
        arity = "1..*",
        paramLabel = "TEXT",
        description = "Evidence, such as a receipt number.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Reported(notification, joined(words)));
    }
  }

  @Command(name = "waive", description = "Records that a regulatory notification does not apply.")
  static final class Waive extends OneIncidentCommand {
    @Parameters(
        index = "1",
        paramLabel = "NOTIFICATION",
        description = "As the incident shows it, such as appi-prompt.")
    String notification = "";

    @Parameters(index = "2..*", arity = "1..*", paramLabel = "TEXT", description = "The reason.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Waive(notification, joined(words)));
    }
  }

  @Command(
      name = "settle",
      description = "Records that a failed rollback or a cleanup item was dealt with.")
  static final class Settle extends OneIncidentCommand {
    @Parameters(
        index = "1",
        paramLabel = "ID",
        description = "The id that the incident shows for it.")
    String obstacle = "";

    @Parameters(
        index = "2..*",
        arity = "1..*",
        paramLabel = "TEXT",
        description = "Evidence, such as a ticket.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Settle(obstacle, joined(words)));
    }
  }

  @Command(name = "action-item", description = "Adds an action item to prevent a recurrence.")
  static final class ActionItem extends OneIncidentCommand {
    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "TEXT",
        description = "What is to be done.")
    List<String> words = new ArrayList<>();

    @Option(
        names = "--owner",
        required = true,
        paramLabel = "WHO",
        description = "A person, or a group with @.")
    String owner = "";

    @Option(
        names = "--due",
        required = true,
        paramLabel = "DAY",
        description = "The due date, such as 2027-01-31.")
    String due = "";

    @Option(names = "--ticket", paramLabel = "TICKET", description = "Its ticket, if there is one.")
    String ticket = "";

    @Override
    public ExitCode execute() {
      return send(
          new IncidentCommand.ActionItem(joined(words), owner, moments().future(due), ticket));
    }
  }

  @Command(name = "action-item-ticket", description = "Sets the ticket of an action item.")
  static final class ActionItemTicket extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "NUMBER", description = "The number of the action item.")
    int number;

    @Parameters(index = "2", paramLabel = "TICKET", description = "Its key or address.")
    String ticket = "";

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.ActionItemTicket(number, ticket));
    }
  }

  @Command(name = "action-item-done", description = "Marks an action item as done.")
  static final class ActionItemDone extends OneIncidentCommand {
    @Parameters(index = "1", paramLabel = "NUMBER", description = "The number of the action item.")
    int number;

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "TEXT", description = "A note.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.ActionItemDone(number, joined(words)));
    }
  }

  @Command(name = "field", description = "Fills in a field of the incident report.")
  static final class Field extends OneIncidentCommand {
    @Parameters(
        index = "1",
        paramLabel = "NAME",
        description = "occurred, cause, scope, symptom, contained, went-well, went-badly or luck.")
    String name = "";

    @Parameters(
        index = "2..*",
        arity = "1..*",
        paramLabel = "TEXT",
        description = "The text; for occurred and contained a time, such as 02:40.")
    List<String> words = new ArrayList<>();

    @Override
    public ExitCode execute() {
      return send(
          new IncidentCommand.Field(
              name,
              List.of("occurred", "contained").contains(name)
                  ? moments().past(joined(words)).toString()
                  : joined(words)));
    }
  }

  @Command(
      name = "sign",
      description = "Signs the report of a closed incident, which makes it final.")
  static final class Sign extends OneIncidentCommand {
    @Parameters(
        index = "1",
        paramLabel = "REVISION",
        description = "The revision of the draft that you have read.")
    int revision;

    @Override
    public ExitCode execute() {
      return send(new IncidentCommand.Sign(revision));
    }
  }
}
