package dev.tasuki.attempt;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.record.Target;
import java.util.List;
import java.util.Optional;

/**
 * Asks the worker's policy who may pass a gate.
 *
 * @param severity of the run's incident when the run was started; absent outside incidents
 */
public record GateRequest(
    String runbook,
    String gate,
    Risk risk,
    Target target,
    List<String> runbookApprovers,
    Optional<String> severity) {
  public GateRequest {
    runbookApprovers = List.copyOf(runbookApprovers);
  }

  /** Of a run outside incidents. */
  public GateRequest(
      String runbook, String gate, Risk risk, Target target, List<String> runbookApprovers) {
    this(runbook, gate, risk, target, runbookApprovers, Optional.empty());
  }
}
