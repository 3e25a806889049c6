package dev.tasuki.incidents.model;

import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.signed.Person;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the register of incidents knows of one.
 *
 * @param opening digest of who opened it and of their click id
 */
public record ListedIncident(
    String id,
    String opening,
    String service,
    List<String> targets,
    String restrictedTo,
    boolean drill,
    IncidentSeverity severity,
    IncidentPhase phase,
    Instant phaseSince,
    String channel) {
  public ListedIncident {
    targets = List.copyOf(targets);
  }

  /** Whether the run of an alert may join it. */
  public boolean joinable() {
    return phase.active() && restrictedTo.isEmpty() && !drill;
  }

  public boolean visibleTo(Person person) {
    return restrictedTo.isEmpty() || person.groups().contains(restrictedTo);
  }

  /**
   * The incident that a failure of a target and service belongs to: the newest of that service,
   * else the newest that names none.
   *
   * @param all oldest first
   * @param service empty where the failure names none
   */
  public static Optional<ListedIncident> of(
      List<ListedIncident> all, String target, String service) {
    List<ListedIncident> there =
        all.reversed().stream()
            .filter(one -> one.joinable() && one.targets.contains(target))
            .toList();
    return Stream.of(service, "")
        .flatMap(wanted -> there.stream().filter(one -> one.service.equals(wanted)))
        .findFirst();
  }
}
