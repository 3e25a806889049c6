package dev.tasuki.protocol.approval;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Optional;

/**
 * Asks the worker's policy who may pass a gate.
 *
 * @param severity of the run's incident; absent outside incidents. A run says the one that it was
 *     started at, and the worker puts the present one in its place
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

  /** The same at another severity. */
  public GateRequest at(String other) {
    return new GateRequest(runbook, gate, risk, target, runbookApprovers, Optional.of(other));
  }

  /** The same about another target. */
  public GateRequest on(Target other) {
    return new GateRequest(runbook, gate, risk, other, runbookApprovers, severity);
  }
}
