package dev.tasuki.configuration.policy;

import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.ContainFirst;
import java.util.List;
import java.util.Optional;

/**
 * Risk × environment → approval; the first rule that fits decides, and where none fits nobody may
 * pass.
 *
 * @param may who may do what; see {@code Allowances}
 * @param alertIsRequester whether the alert counts as the requester of the fix that it has proposed
 */
public record Policy(
    List<GateRule> gates,
    List<Allowance> may,
    Optional<BreakGlass> breakGlass,
    Optional<ContainFirst> containFirst,
    boolean alertIsRequester,
    List<StandingRule> standing,
    List<OneOffRule> oneOff) {
  public Policy {
    standing = List.copyOf(standing);
    oneOff = List.copyOf(oneOff);
    gates = List.copyOf(gates);
    may = List.copyOf(may);
  }

  /** One under which nothing begins without an approval. */
  public Policy(List<GateRule> gates, List<Allowance> may, Optional<BreakGlass> breakGlass) {
    this(gates, may, breakGlass, Optional.empty(), false, List.of(), List.of());
  }

  /** The rule that decides a gate outside incidents; empty if nobody may pass it. */
  public Optional<GateRule> gateRule(String risk, String environment) {
    return gates.stream()
        .filter(rule -> rule.severities().isEmpty())
        .filter(rule -> rule.risks().isEmpty() || rule.risks().contains(risk))
        .filter(rule -> rule.environments().isEmpty() || rule.environments().contains(environment))
        .findFirst();
  }

  /** The first rule that allows standing approvals for a runbook on a target. */
  public Optional<StandingRule> standingRule(String runbook, String target) {
    return standing.stream()
        .filter(rule -> rule.runbooks().contains(runbook) && rule.targets().contains(target))
        .findFirst();
  }
}
