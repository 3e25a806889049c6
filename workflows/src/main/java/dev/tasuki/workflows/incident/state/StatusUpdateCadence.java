package dev.tasuki.workflows.incident.state;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.workflows.incident.state.IncidentMemory.Cadence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When a status update is due, inside and outside. The commander is reminded at 80 % of the time.
 */
final class StatusUpdateCadence {
  private static final int LEFT_PART = 5;

  private final IncidentContext incident;
  private final IncidentMemory memory;

  StatusUpdateCadence(IncidentContext incident) {
    this.incident = incident;
    this.memory = incident.memory;
  }

  Runnable post(Person person, IncidentCommand.StatusUpdate update) {
    return () -> {
      incident.announce(
          update.outside() ? Kind.OUTSIDE_NEWS : Kind.NEWS, person.name(), "", update.text());
      if (!update.outside()) {
        memory.news =
            Optional.of(new IncidentView.Said(person.name(), incident.now, update.text()));
      }
      dueAt(
          cadence(update.outside()),
          every(update.outside()).map(incident.now::plus),
          update.outside());
      // A commander who has left the status updates to somebody else owes no answer.
      if (!behind(true) && !behind(false)) {
        memory.reminded = Optional.empty();
      }
    };
  }

  private boolean behind(boolean outside) {
    Cadence cadence = cadence(outside);
    return cadence.due.isPresent() && cadence.reminder.filter(cadence.due.get()::isAfter).isEmpty();
  }

  /** After a change of severity or phase. A status update that is due is never put off by one. */
  void adjust() {
    for (boolean outside : List.of(false, true)) {
      Cadence cadence = cadence(outside);
      Optional<Instant> due = every(outside).map(incident.now::plus);
      if (due.isEmpty() || cadence.due.filter(it -> !it.isAfter(due.get())).isEmpty()) {
        dueAt(cadence, due, outside);
      }
    }
    if (!behind(true) && !behind(false)) {
      memory.reminded = Optional.empty();
    }
  }

  private void dueAt(Cadence cadence, Optional<Instant> due, boolean outside) {
    cadence.due = due;
    cadence.overdue = false;
    cadence.reminder =
        due.flatMap(at -> every(outside).map(it -> at.minus(it.dividedBy(LEFT_PART))));
  }

  private Cadence cadence(boolean outside) {
    return outside ? memory.outside : memory.inside;
  }

  private Optional<Duration> every(boolean outside) {
    return (outside ? incident.rule().outsideNewsEvery() : incident.rule().newsEvery())
        .filter(_ -> memory.phase.active());
  }

  /** The reminders. There are none until there is a commander, since pages repeat until then. */
  Stream<Deadline> deadlines() {
    return Stream.of(false, true)
        .filter(_ -> memory.commander.isPresent())
        .flatMap(outside ->
            cadence(outside).reminder.map(at -> new Deadline(at, () -> remind(outside))).stream());
  }

  private void remind(boolean outside) {
    Cadence cadence = cadence(outside);
    Instant due = cadence.due.orElseThrow();
    List<String> to = new ArrayList<>(incident.commander());
    if (incident.now.isBefore(due)) {
      cadence.reminder = cadence.due;
    } else {
      if (!cadence.overdue) {
        cadence.overdue = true;
        incident.log(outside ? Kind.OUTSIDE_NEWS_OVERDUE : Kind.NEWS_OVERDUE, "", "", "");
      }
      cadence.reminder = every(outside).map(incident.now::plus);
      if (!memory.deputy.isEmpty()) {
        to.add(memory.deputy);
      }
    }
    memory.reminded = memory.reminded.or(() -> Optional.of(incident.now));
    incident.remind(
        outside ? IncidentNotice.Kind.OUTSIDE_NEWS_DUE : IncidentNotice.Kind.NEWS_DUE,
        to,
        "",
        "",
        due);
  }
}
