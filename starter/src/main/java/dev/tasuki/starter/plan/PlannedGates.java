package dev.tasuki.starter.plan;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.PlanAnswer.PlannedGate;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.policy.GatePolicies;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.AnswerUse;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.PlannedSteps;
import dev.tasuki.runbook.plan.ShownTemplates;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines who may approve each gate of a runbook, using the same policy as the worker. */
public final class PlannedGates {
  private final TasukiConfiguration configuration;
  private final GatePolicies policies;
  private final ConfiguredTargets targets;

  public PlannedGates(TasukiConfiguration configuration, ConfiguredTargets targets) {
    this.configuration = configuration;
    this.policies = new GatePolicies(configuration);
    this.targets = targets;
  }

  /** The language in which runs begin, and so that of their approval requests. */
  public Locale language() {
    return configuration.language();
  }

  /**
   * Returns the gates in file order.
   *
   * @param requester the user who starts the run, and so cannot approve
   */
  public List<PlannedGate> of(
      PinnedRunbook runbook, Target place, String requester, ShownTemplates shown) {
    return of(runbook, place, requester, Optional.empty(), shown);
  }

  /** The same in an incident of this severity. */
  public List<PlannedGate> of(
      PinnedRunbook runbook,
      Target place,
      String requester,
      Optional<String> severity,
      ShownTemplates shown) {
    List<PlannedGate> requests = new ArrayList<>();
    List<PlacedStep> placedSteps = Outline.of(runbook.definition()).placedSteps();
    for (PlacedStep placed : placedSteps) {
      ConnectionTests.gateOf(placed)
          .ifPresent(gate ->
              requests.add(
                  approvalRequest(
                      runbook,
                      place,
                      requester,
                      severity,
                      shown,
                      placed,
                      gate,
                      risk(runbook, placedSteps, placed))));
    }
    return requests;
  }

  /**
   * The gate's risk, as a run computes it: the highest risk among the changes whose nearest gate it
   * is.
   */
  private static Risk risk(PinnedRunbook runbook, List<PlacedStep> placedSteps, PlacedStep gate) {
    return Stream.concat(
            Stream.of(Risk.REVERSIBLE),
            placedSteps.stream()
                .filter(placed ->
                    !placed.unwinding() && ConnectionTests.gated(placed).equals(Optional.of(gate)))
                .flatMap(placed -> action(placed).stream())
                .map(action ->
                    PlannedSteps.risk(action, runbook.facts(action.action(), action.with()))))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static Optional<Step.Action> action(PlacedStep placed) {
    return placed.step() instanceof Step.Action action ? Optional.of(action) : Optional.empty();
  }

  private PlannedGate approvalRequest(
      PinnedRunbook runbook,
      Target place,
      String requester,
      Optional<String> severity,
      ShownTemplates shown,
      PlacedStep placed,
      Gate gate,
      Risk risk) {
    Optional<String> written =
        placed.outwards().stream()
            .flatMap(around -> around.step().cover().target().map(shown.at(around)::of).stream())
            .findFirst();
    Optional<Target> target = written.isEmpty() ? Optional.of(place) : targets.named(written.get());
    String where = written.orElse(place.name());
    if (target.isEmpty()) {
      return nobody(
          placed, shown.at(placed).ofGate(gate), risk, where, Text.of("plan.target-unknown"));
    }
    try {
      GatePolicy policy =
          policies.of(
              new GateRequest(
                  runbook.definition().id(),
                  placed.step().name(),
                  risk,
                  target.get(),
                  gate.approvers(),
                  severity));
      return new PlannedGate(
          placed.step().name(),
          shown.at(placed).ofGate(gate),
          risk.word(),
          where,
          policy.approvals(),
          people(policy, requester),
          Optional.of(
              gate.expires()
                  .filter(own -> own.compareTo(policy.expires()) < 0)
                  .orElse(policy.expires())),
          AnswerUse.forms(Outline.of(runbook.definition())),
          Optional.empty());
    } catch (RunbookException e) {
      return nobody(placed, shown.at(placed).ofGate(gate), risk, where, e.text());
    }
  }

  private static PlannedGate nobody(
      PlacedStep placed, String ask, Risk risk, String where, Text why) {
    return new PlannedGate(
        placed.step().name(),
        ask,
        risk.word(),
        where,
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.of(why));
  }

  private List<String> people(GatePolicy policy, String requester) {
    return policy.approvals().stream()
        .flatMap(List::stream)
        .distinct()
        .flatMap(group -> Stream.ofNullable(configuration.people().groups().get(group)))
        .map(group -> configuration.people().listedIn(group, Instant.now()))
        .flatMap(List::stream)
        .filter(member -> !member.equals(requester))
        .distinct()
        .sorted()
        .toList();
  }
}
