package dev.tasuki.workflows.incident.state;

import static dev.tasuki.workflows.incident.state.IncidentContext.refused;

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
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Dispatches each command to its component, which validates it and returns a {@code Runnable} that
 * applies it.
 */
final class IncidentOrders {
  private static final int LINKS = 20;

  final IncidentPages calls;
  final Commanders commanders;
  final StatusUpdateCadence updates;
  final JoinedRuns runs;
  final RegulatoryNotifications notifications;
  private final IncidentContext incident;
  private final IncidentMemory memory;
  private final SeverityAndPhase severity;
  private final ActionItems actionItems;
  private final LooseEnds loose;
  private final Supplier<IncidentView> view;

  IncidentOrders(IncidentContext incident, Supplier<IncidentView> view) {
    this.incident = incident;
    this.memory = incident.memory;
    this.view = view;
    calls = new IncidentPages(incident);
    commanders = new Commanders(incident, calls);
    updates = new StatusUpdateCadence(incident);
    severity = new SeverityAndPhase(incident, calls, updates, commanders);
    notifications = new RegulatoryNotifications(incident, severity);
    actionItems = new ActionItems(incident);
    loose = new LooseEnds(incident);
    runs = new JoinedRuns(incident, loose);
  }

  /** Changes nothing itself. */
  Runnable plan(Person person, IncidentCommand command) {
    checkSender(person, command);
    checkStage(command);
    CommandBounds.check(command, incident.now);
    String by = person.name();
    return switch (command) {
      case Acknowledge _ -> commanders.acknowledge(person);
      case StatusUpdate it -> updates.post(person, it);
      case SetSeverity it -> severity.severity(person, it);
      case SetPhase it -> severity.phase(person, it);
      case HandOver it -> commanders.handOver(person, it);
      case Take it -> commanders.take(person, it);
      case Deputy it -> commanders.deputy(person, it);
      case Call it -> calls.ask(person, it);
      case Fact it -> () -> fact(by, it);
      case Attach it -> () -> incident.log(Kind.ATTACHED, by, it.reference(), it.title());
      case Link it -> link(by, it);
      case Join it -> () -> runs.join(by, it.run());
      case ActionItem it -> actionItems.add(person, it);
      case ActionItemTicket it -> actionItems.ticket(person, it);
      case ActionItemDone it -> actionItems.done(person, it);
      case Field it -> () -> field(by, it);
      case Aware it -> notifications.aware(person, it);
      case Reported it -> notifications.reported(person, it);
      case Waive it -> notifications.waive(person, it);
      case Found it -> loose.found(person, it);
      case Settle it -> loose.settle(person, it);
      case Close it -> close(person, it);
      case Sign it -> sign(person, it);
    };
  }

  private void checkSender(Person person, IncidentCommand command) {
    boolean personal =
        command instanceof Acknowledge
            || command instanceof HandOver
            || command instanceof Take
            || command instanceof Deputy
            || command instanceof Reported
            || command instanceof Waive
            || command instanceof Settle
            || command instanceof Sign;
    if (personal && !IncidentRecord.isHuman(person)) {
      throw refused(Text.of("incident.users-only"));
    }
    if (command instanceof Found && IncidentRecord.runOf(person.name()).isEmpty()) {
      throw refused(Text.of("incident.runs-only"));
    }
  }

  /**
   * After an incident is closed, its report can still be completed. After the report is signed,
   * only action items can be updated.
   */
  private void checkStage(IncidentCommand command) {
    if (command instanceof ActionItemDone || command instanceof ActionItemTicket) {
      return;
    }
    if (memory.signature.isPresent()) {
      throw refused(Text.of("incident.signed"));
    }
    boolean response =
        command instanceof Acknowledge
            || command instanceof SetSeverity
            || command instanceof SetPhase
            || command instanceof Call
            || command instanceof Close;
    if (memory.closed.isPresent() && response) {
      throw refused(Text.of("incident.closed"));
    }
  }

  private Runnable link(String by, Link link) {
    if (memory.links.size() >= LINKS && !memory.links.containsKey(link.name())) {
      throw refused(Text.of("incident.most-links", LINKS));
    }
    return () -> {
      memory.links.put(link.name(), link.address());
      incident.log(Kind.LINK, by, link.name(), link.address());
    };
  }

  /** What a run has found stands in the run's own message. */
  private void fact(String by, Fact fact) {
    String at = fact.at().map(Instant::toString).orElse("");
    if (incident.postsFacts() && IncidentRecord.runOf(by).isEmpty()) {
      incident.announce(Kind.FACT, by, at, fact.text());
    } else {
      incident.log(Kind.FACT, by, at, fact.text());
    }
  }

  private void field(String by, Field field) {
    String text = CommandBounds.time(field).map(Instant::toString).orElse(field.text());
    memory.fields.put(field.name(), text);
    incident.log(Kind.FIELD, by, field.name(), text);
  }

  List<IncidentView.Obstacle> obstacles(String sender) {
    return Stream.of(runs.obstacles(sender), loose.obstacles(), notifications.obstacles())
        .flatMap(Function.identity())
        .toList();
  }

  /**
   * Obstacles to closing are checked when the returned task runs, after the runs have been read
   * again.
   */
  private Runnable close(Person person, Close close) {
    if (memory.phase.active()) {
      if (memory.commander.isPresent()) {
        incident.requireCommander(person, true);
      }
      if (close.reason().isBlank()) {
        throw new RunbookException(RunbookError.REASON_MISSING, Text.of("incident.not-resolved"));
      }
    }
    return () -> {
      requireNothingOpen(person);
      memory.closed =
          Optional.of(new IncidentView.Said(person.name(), incident.now, close.reason()));
      incident.announce(Kind.CLOSED, person.name(), "", close.reason());
      severity.enter(IncidentPhase.CLOSED);
    };
  }

  private void requireNothingOpen(Person person) {
    List<IncidentView.Obstacle> obstacles = obstacles(person.name());
    if (!obstacles.isEmpty()) {
      List<Text> open =
          obstacles.stream().map(it -> IncidentWords.obstacle(it, memory.runs)).toList();
      List<Text> lines = new ArrayList<>(ShortList.ofTexts(open, LINKS));
      lines.addFirst(Text.of("incident.open-items"));
      throw new RunbookException(RunbookError.CLOSING_REFUSED, Text.join("\n- ", lines));
    }
  }

  private Runnable sign(Person person, Sign sign) {
    if (memory.closed.isEmpty()) {
      throw refused(Text.of("incident.not-closed"));
    }
    incident.requireCommander(person, true);
    requireNothingOpen(person);
    IncidentView shown = view.get();
    if (!shown.missingFields().isEmpty()) {
      throw refused(Text.of("incident.fields-missing", String.join(", ", shown.missingFields())));
    }
    if (sign.revision() != memory.revision) {
      throw new RunbookException(
          RunbookError.QUESTION_CHANGED,
          Text.of("incident.revision", sign.revision(), memory.revision));
    }
    return () -> {
      memory.signature =
          Optional.of(
              new IncidentView.Signature(
                  person.name(),
                  incident.now,
                  sign.revision(),
                  Json.digest(shown),
                  incident.reportLayout));
      String digest = memory.signature.orElseThrow().digest();
      incident.announce(Kind.SIGNED, person.name(), String.valueOf(sign.revision()), digest);
    };
  }

  /** The earliest; among those of one moment, the first in this order. */
  Optional<Deadline> nextDeadline() {
    return Stream.of(
            severity.deadlines(),
            commanders.deadlines(),
            calls.deadlines(),
            updates.deadlines(),
            notifications.deadlines(),
            actionItems.deadlines())
        .flatMap(Function.identity())
        .reduce((first, other) -> other.at().isBefore(first.at()) ? other : first);
  }
}
