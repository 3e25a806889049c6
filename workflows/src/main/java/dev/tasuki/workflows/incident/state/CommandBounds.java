package dev.tasuki.workflows.incident.state;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentCommand.Acknowledge;
import dev.tasuki.incidents.model.IncidentCommand.ActionItem;
import dev.tasuki.incidents.model.IncidentCommand.ActionItemDone;
import dev.tasuki.incidents.model.IncidentCommand.ActionItemTicket;
import dev.tasuki.incidents.model.IncidentCommand.Attach;
import dev.tasuki.incidents.model.IncidentCommand.Aware;
import dev.tasuki.incidents.model.IncidentCommand.Call;
import dev.tasuki.incidents.model.IncidentCommand.Close;
import dev.tasuki.incidents.model.IncidentCommand.Deputy;
import dev.tasuki.incidents.model.IncidentCommand.Fact;
import dev.tasuki.incidents.model.IncidentCommand.Field;
import dev.tasuki.incidents.model.IncidentCommand.Found;
import dev.tasuki.incidents.model.IncidentCommand.HandOver;
import dev.tasuki.incidents.model.IncidentCommand.Join;
import dev.tasuki.incidents.model.IncidentCommand.Link;
import dev.tasuki.incidents.model.IncidentCommand.Reported;
import dev.tasuki.incidents.model.IncidentCommand.SetPhase;
import dev.tasuki.incidents.model.IncidentCommand.SetSeverity;
import dev.tasuki.incidents.model.IncidentCommand.Settle;
import dev.tasuki.incidents.model.IncidentCommand.Sign;
import dev.tasuki.incidents.model.IncidentCommand.StatusUpdate;
import dev.tasuki.incidents.model.IncidentCommand.Take;
import dev.tasuki.incidents.model.IncidentCommand.Waive;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** How the values of an opening and of commands must look, whoever sends them. */
public final class CommandBounds {
  static final int TEXT = 2_000;
  private static final int LINE = 300;
  private static final int NAME = 100;
  private static final int ADDRESS = 500;
  private static final int ITEMS = 50;
  private static final Instant FIRST = Instant.parse("2000-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("2200-01-01T00:00:00Z");

  /** How far the clocks of users and of Temporal may be apart. */
  private static final Duration CLOCKS = Duration.ofMinutes(5);

  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}&&[^\\n\\t]]|[\\u202A-\\u202E\\u2066-\\u2069]|\\p{Cs}");
  private static final Pattern LINK_NAME = Pattern.compile("[a-z][a-z0-9-]{0,29}");

  private CommandBounds() {}

  /**
   * Checks an opening.
   *
   * @throws RunbookException {@code USAGE_WRONG}
   */
  public static void check(IncidentOpening opening, Instant now) {
    line("title", opening.title(), LINE);
    needed("title", opening.title());
    line("service", opening.service(), NAME);
    text("why", opening.why(), TEXT);
    line("restrictedTo", opening.restrictedTo(), NAME);
    lines("targets", opening.targets(), NAME);
    opening.detected().ifPresent(at -> past("detected", at, now));
  }

  /**
   * Checks a command.
   *
   * @throws RunbookException {@code USAGE_WRONG}
   */
  public static void check(IncidentCommand command, Instant now) {
    switch (command) {
      case Acknowledge _, Sign _ -> {}
      case StatusUpdate it -> said("text", it.text(), TEXT);
      case SetSeverity it -> text("reason", it.reason(), TEXT);
      case SetPhase it -> text("text", it.text(), TEXT);
      case HandOver it -> {
        name("to", it.to(), NAME);
        text("situation", it.situation(), TEXT);
        text("hypothesis", it.hypothesis(), ADDRESS);
        text("next", it.next(), ADDRESS);
        it.nextAt().ifPresent(at -> moment("nextAt", at));
      }
      case Take it -> text("text", it.text(), TEXT);
      case Deputy it -> name("person", it.person(), NAME);
      case Call it -> {
        name("who", it.who(), NAME);
        text("text", it.text(), LINE);
      }
      case Fact it -> {
        said("text", it.text(), TEXT);
        it.at().ifPresent(at -> past("at", at, now));
      }
      case Attach it -> {
        name("title", it.title(), LINE);
        name("reference", it.reference(), TEXT);
      }
      case Link it -> link(it);
      case Join it -> name("run", it.run(), ADDRESS);
      case ActionItem it -> {
        name("what", it.what(), LINE);
        name("owner", it.owner(), NAME);
        moment("due", it.due());
        line("ticket", it.ticket(), LINE);
      }
      case ActionItemTicket it -> name("ticket", it.ticket(), LINE);
      case ActionItemDone it -> text("text", it.text(), LINE);
      case Field it -> field(it, now);
      case Aware it -> {
        name("trigger", it.trigger(), NAME);
        text("text", it.text(), TEXT);
        it.since().ifPresent(at -> past("since", at, now));
      }
      case Reported it -> {
        name("duty", it.duty(), NAME);
        text("proof", it.proof(), ADDRESS);
      }
      case Waive it -> {
        name("duty", it.duty(), NAME);
        text("reason", it.reason(), TEXT);
      }
      case Found it -> {
        lines("actions", it.actions(), NAME);
        lines("left", it.left(), LINE);
      }
      case Settle it -> {
        name("obstacle", it.obstacle(), NAME);
        text("proof", it.proof(), TEXT);
      }
      case Close it -> text("reason", it.reason(), TEXT);
    }
  }

  private static void link(Link link) {
    if (!LINK_NAME.matcher(link.name()).matches()) {
      throw wrong(Text.of("incident.link-name", shown(link.name())));
    }
    name("address", link.address(), ADDRESS);
  }

  private static void field(Field field, Instant now) {
    if (!IncidentView.FIELDS.contains(field.name())) {
      throw wrong(
          Text.of(
              "incident.no-field", shown(field.name()), String.join(", ", IncidentView.FIELDS)));
    }
    said(field.name(), field.text(), TEXT);
    time(field).ifPresent(at -> past(field.name(), at, now));
  }

  /** Of a field that is a time. */
  static Optional<Instant> time(Field field) {
    if (!List.of("occurred", "contained").contains(field.name())) {
      return Optional.empty();
    }
    try {
      return Optional.of(OffsetDateTime.parse(field.text().strip()).toInstant());
    } catch (DateTimeParseException e) {
      throw wrong(Text.of("incident.no-time", shown(field.text())));
    }
  }

  private static void past(String name, Instant at, Instant now) {
    moment(name, at);
    if (at.isAfter(now.plus(CLOCKS))) {
      throw wrong(Text.of("incident.future", name, at));
    }
  }

  private static void moment(String name, Instant at) {
    if (at.isBefore(FIRST) || at.isAfter(LAST)) {
      throw wrong(Text.of("incident.year", name, at));
    }
  }

  private static void lines(String name, List<String> lines, int most) {
    if (lines.size() > ITEMS) {
      throw wrong(Text.of("incident.most-entries", name, lines.size(), ITEMS));
    }
    lines.forEach(line -> name(name, line, most));
  }

  private static void name(String name, String text, int most) {
    needed(name, text);
    line(name, text, most);
  }

  private static void said(String name, String text, int most) {
    needed(name, text);
    text(name, text, most);
  }

  private static void needed(String name, String text) {
    if (text.isBlank()) {
      throw wrong(Text.of("incident.empty", name));
    }
  }

  private static void line(String name, String text, int most) {
    text(name, text, most);
    if (text.contains("\n")) {
      throw wrong(Text.of("incident.several-lines", name));
    }
  }

  private static void text(String name, String text, int most) {
    if (text.length() > most) {
      throw wrong(Text.of("incident.most-characters", name, text.length(), most));
    }
    if (UNPRINTABLE.matcher(text.replace("\r\n", "\n")).find()) {
      throw wrong(Text.of("incident.control-character", name));
    }
  }

  private static String shown(String text) {
    return ShortText.of(JournalEntry.line(text), 60);
  }

  private static RunbookException wrong(Text what) {
    return new RunbookException(RunbookError.USAGE_WRONG, what);
  }
}
