package dev.tasuki.workflows.incident.state;

import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentView.Said;
import java.util.List;
import java.util.Optional;

/**
 * Assigns a provisional commander. Until somebody acknowledges, the role follows the pages as they
 * escalate.
 */
record AssignedCommand(IncidentContext incident) {
  /**
   * The fallback responder to page, if these names resolve to nobody and nobody has acknowledged.
   */
  Optional<String> lastResort(List<String> called) {
    return first(IncidentOrigin.LAST_RESORT)
        .filter(_ -> open() && personOf(called).isEmpty())
        .filter(_ -> incident.origin.opening().restrictedTo().isEmpty());
  }

  /** Makes the first member that these names resolve to the provisional commander. */
  void moveTo(List<String> called) {
    personOf(called).ifPresent(this::assign);
  }

  /** Reassigns the provisional commander, unless one of these names resolves to the current one. */
  void keepOrMoveTo(List<String> called) {
    Optional<String> has = incident.memory.assigned.map(Said::by);
    if (has.isEmpty() || called.stream().noneMatch(name -> personOf(List.of(name)).equals(has))) {
      moveTo(called);
    }
  }

  /** A shift may have changed since the opening: then it goes to a person whom a round reached. */
  void keepAmong(List<String> reached) {
    if (incident.memory.assigned.filter(it -> !reached.contains(it.by())).isPresent()) {
      reached.stream().filter(name -> !name.startsWith("@")).findFirst().ifPresent(this::assign);
    }
  }

  private void assign(String person) {
    if (open() && incident.memory.assigned.filter(it -> it.by().equals(person)).isEmpty()) {
      incident.memory.assigned = Optional.of(new Said(person, incident.now, ""));
      incident.log(Kind.COMMAND_ASSIGNED, "", person, "");
    }
  }

  private boolean open() {
    return incident.origin.version() >= 1
        && incident.memory.commander.isEmpty()
        && incident.memory.closed.isEmpty();
  }

  private Optional<String> personOf(List<String> names) {
    return names.stream()
        .flatMap(name -> (name.startsWith("@") ? first(name) : Optional.of(name)).stream())
        .findFirst();
  }

  private Optional<String> first(String name) {
    return Optional.ofNullable(incident.origin.firstPeople().get(name));
  }
}
