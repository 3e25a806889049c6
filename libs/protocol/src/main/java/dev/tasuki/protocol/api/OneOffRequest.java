package dev.tasuki.protocol.api;

import java.util.Optional;

/**
 * {@code POST /api/v1/one-off-plans} and {@code /api/v1/one-off-runs}. It has either commands or
 * steps.
 *
 * @param target a cluster or account; may be left out if the policy allows the caller only one
 * @param commands as a user has pasted them
 * @param steps a list of steps in the runbook language, as YAML or JSON
 * @param runner on which the commands run that become no typed action; likewise the host
 * @param after an earlier run, which gives the target, reason and incident that are left out
 * @param digest of the plan that the proposer has confirmed; a start needs it
 */
public record OneOffRequest(
    Optional<String> target,
    Optional<String> reason,
    Optional<String> commands,
    Optional<String> steps,
    Optional<String> runner,
    Optional<String> host,
    Optional<String> incident,
    Optional<String> after,
    Optional<String> digest) {
  /** The request that starts exactly what a plan of this one has shown. */
  public OneOffRequest confirmed(OneOffPlan plan) {
    return new OneOffRequest(
        Optional.of(plan.plan().target().name()),
        Optional.of(plan.reason()),
        commands,
        steps,
        runner,
        host,
        plan.incident(),
        Optional.empty(),
        Optional.of(plan.digest()));
  }
}
