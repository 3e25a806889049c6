package dev.tasuki.workflows.incident.state;

import static dev.tasuki.workflows.incident.state.IncidentContext.refused;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentView.Prevention;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The action items of an incident. Reminders of open ones are sent 7, 30 and 90 days after closing.
 */
final class ActionItems {
  private static final List<Duration> AFTER =
      List.of(Duration.ofDays(7), Duration.ofDays(30), Duration.ofDays(90));
  private static final int MOST = 50;

  private final IncidentContext incident;
  private final IncidentMemory memory;

  ActionItems(IncidentContext incident) {
    this.incident = incident;
    this.memory = incident.memory;
  }

  Runnable add(Person person, IncidentCommand.ActionItem actionItem) {
    if (memory.prevention.size() >= MOST) {
      throw refused(Text.of("incident.most-action-items", MOST));
    }
    return () -> {
      int number = memory.prevention.size() + 1;
      memory.prevention.add(
          new Prevention(
              number,
              actionItem.what(),
              actionItem.owner(),
              actionItem.due(),
              actionItem.ticket(),
              incident.now,
              Optional.empty()));
      incident.log(Kind.TODO, person.name(), String.valueOf(number), actionItem.what());
    };
  }

  Runnable ticket(Person person, IncidentCommand.ActionItemTicket named) {
    Prevention actionItem = open(named.number());
    if (memory.signature.isPresent() && !actionItem.ticket().isEmpty()) {
      throw refused(Text.of("incident.signed"));
    }
    return () -> {
      put(actionItem, named.ticket(), Optional.empty());
      incident.log(
          Kind.TODO_TICKET, person.name(), String.valueOf(actionItem.number()), named.ticket());
    };
  }

  Runnable done(Person person, IncidentCommand.ActionItemDone done) {
    Prevention actionItem = open(done.number());
    return () -> {
      put(
          actionItem,
          actionItem.ticket(),
          Optional.of(new IncidentView.Said(person.name(), incident.now, done.text())));
      incident.announce(
          Kind.TODO_DONE, person.name(), String.valueOf(actionItem.number()), done.text());
    };
  }

  private void put(Prevention actionItem, String ticket, Optional<IncidentView.Said> done) {
    memory.prevention.set(
        actionItem.number() - 1,
        new Prevention(
            actionItem.number(),
            actionItem.what(),
            actionItem.owner(),
            actionItem.due(),
            ticket,
            actionItem.added(),
            done));
  }

  private Prevention open(int number) {
    return memory.prevention.stream()
        .filter(actionItem -> actionItem.number() == number && actionItem.done().isEmpty())
        .findFirst()
        .orElseThrow(() -> refused(Text.of("incident.no-action-item", number)));
  }

  Stream<Deadline> deadlines() {
    return memory.closed.stream()
        .flatMap(closed ->
            memory.prevention.stream()
                .filter(actionItem -> actionItem.done().isEmpty())
                .flatMap(actionItem ->
                    next(actionItem, closed.at())
                        .map(at -> new Deadline(at, () -> remind(actionItem)))
                        .stream()));
  }

  /**
   * The time of the next reminder. For an action item added during the review, days count from when
   * it was added.
   */
  private Optional<Instant> next(Prevention actionItem, Instant closed) {
    Instant from = actionItem.added().isAfter(closed) ? actionItem.added() : closed;
    Instant last = memory.todosReminded.getOrDefault(String.valueOf(actionItem.number()), from);
    return AFTER.stream().map(from::plus).filter(last::isBefore).findFirst();
  }

  private void remind(Prevention actionItem) {
    String number = String.valueOf(actionItem.number());
    memory.todosReminded.put(number, incident.now);
    String text =
        actionItem.ticket().isEmpty()
            ? actionItem.what()
            : actionItem.what() + " · " + actionItem.ticket();
    incident.remind(
        IncidentNotice.Kind.TODO_DUE, List.of(actionItem.owner()), number, text, actionItem.due());
  }
}
