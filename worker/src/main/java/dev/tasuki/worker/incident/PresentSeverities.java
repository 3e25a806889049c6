package dev.tasuki.worker.incident;

import dev.tasuki.configuration.TasukiConfiguration;
import java.util.Optional;

/** The severity that an incident has now. Nobody is asked unless a rule of gates names one. */
public record PresentSeverities(TasukiConfiguration configuration, IncidentsOfRuns incidents) {
  public Optional<String> ofIncident(String incident) {
    return matter() ? incidents.severity(incident) : Optional.empty();
  }

  public Optional<String> ofRun(String run) {
    return matter() ? incidents.incidentOf(run).flatMap(incidents::severity) : Optional.empty();
  }

  private boolean matter() {
    return configuration.policy().gates().stream().anyMatch(rule -> !rule.severities().isEmpty());
  }
}
