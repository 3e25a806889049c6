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

  Runnable add(Person person, IncidentCommand.Todo todo) {
    if (memory.prevention.size() >= MOST) {
      throw refused(Text.of("incident.most-action-items", MOST));
    }
    return () -> {
      int number = memory.prevention.size() + 1;
      memory.prevention.add(
          new Prevention(
              number,
              todo.what(),
              todo.owner(),
              todo.due(),
              todo.ticket(),
              incident.now,
              Optional.empty()));
      incident.log(Kind.TODO, person.name(), String.valueOf(number), todo.what());
    };
  }

  Runnable ticket(Person person, IncidentCommand.TodoTicket named) {
    Prevention todo = open(named.number());
    if (memory.signature.isPresent() && !todo.ticket().isEmpty()) {
      throw refused(Text.of("incident.signed"));
    }
    return () -> {
      put(todo, named.ticket(), Optional.empty());
      incident.log(Kind.TODO_TICKET, person.name(), String.valueOf(todo.number()), named.ticket());
    };
  }

  Runnable done(Person person, IncidentCommand.TodoDone done) {
    Prevention todo = open(done.number());
    return () -> {
      put(
          todo,
          todo.ticket(),
          Optional.of(new IncidentView.Said(person.name(), incident.now, done.text())));
      incident.announce(Kind.TODO_DONE, person.name(), String.valueOf(todo.number()), done.text());
    };
  }

  private void put(Prevention todo, String ticket, Optional<IncidentView.Said> done) {
    memory.prevention.set(
        todo.number() - 1,
        new Prevention(
            todo.number(), todo.what(), todo.owner(), todo.due(), ticket, todo.added(), done));
  }

  private Prevention open(int number) {
    return memory.prevention.stream()
        .filter(todo -> todo.number() == number && todo.done().isEmpty())
        .findFirst()
        .orElseThrow(() -> refused(Text.of("incident.no-action-item", number)));
  }

  Stream<Deadline> deadlines() {
    return memory.closed.stream()
        .flatMap(
            closed ->
                memory.prevention.stream()
                    .filter(todo -> todo.done().isEmpty())
                    .flatMap(
                        todo ->
                            next(todo, closed.at())
                                .map(at -> new Deadline(at, () -> remind(todo)))
                                .stream()));
  }

  /** One that is added in the review has its days from then. */
  private Optional<Instant> next(Prevention todo, Instant closed) {
    Instant from = todo.added().isAfter(closed) ? todo.added() : closed;
    Instant last = memory.todosReminded.getOrDefault(String.valueOf(todo.number()), from);
    return AFTER.stream().map(from::plus).filter(last::isBefore).findFirst();
  }

  private void remind(Prevention todo) {
    String number = String.valueOf(todo.number());
    memory.todosReminded.put(number, incident.now);
    String text = todo.ticket().isEmpty() ? todo.what() : todo.what() + " · " + todo.ticket();
    incident.remind(IncidentNotice.Kind.TODO_DUE, List.of(todo.owner()), number, text, todo.due());
  }
}
