package dev.tasuki.incidents.model;

import dev.tasuki.incidents.rule.IncidentSeverity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What is said to open an incident.
 *
 * @param service that is hit; empty where nobody knows
 * @param targets names of clusters and accounts
 * @param why this severity; may be empty
 * @param security whether the groups for security are called as well
 * @param restrictedTo the only group, with {@code @}, that sees it; empty for everybody
 * @param detected when the failure was noticed, such as the alert's beginning; absent: now
 */
public record IncidentOpening(
    String title,
    String service,
    List<String> targets,
    IncidentSeverity severity,
    String why,
    boolean security,
    String restrictedTo,
    boolean drill,
    Optional<Instant> detected) {
  public IncidentOpening {
    targets = List.copyOf(targets);
  }
}
