package dev.tasuki.protocol.oneoff;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What {@code policy.one-off} allows. The starter asks before it signs a start, and a worker asks
 * again, with its own tasuki.yml, for every call. A refusal is a {@link RunbookException} with
 * {@code NOT_ALLOWED}.
 */
public record OneOffBounds(
    List<OneOffRule> rules, Map<String, Runner> runners, Catalogue catalogue) {
  /** The bounds that are in force now. */
  public static OneOffBounds of(TasukiConfiguration configuration) {
    return new OneOffBounds(
        configuration.policy().oneOff(), configuration.runners(), configuration.catalogue());
  }

  /** The rules that name the proposer, whatever the target is. */
  public List<OneOffRule> rulesOf(Proposer proposer) {
    return rules.stream()
        .filter(rule -> proposer.all().stream().allMatch(rule::letsPropose))
        .toList();
  }

  /**
   * Returns what the first of the proposer's rules for the target gives. One rule has to allow the
   * whole run, since each names its own approvers.
   *
   * @throws RunbookException the refusal under the first rule, if there is one under each
   */
  public <T> T underSomeRule(Proposer proposer, String target, Function<OneOffRule, T> attempt) {
    List<RunbookException> refusals = new ArrayList<>();
    for (OneOffRule rule : rulesOf(proposer)) {
      try {
        if (rule.targets().contains(target)) {
          return attempt.apply(rule);
        }
      } catch (RunbookException e) {
        refusals.add(e);
      }
    }
    throw refusals.isEmpty() ? noRule(proposer, target) : refusals.getFirst();
  }

  /** Says which rule to write. */
  public RunbookException noRule(Proposer proposer, String target) {
    List<String> names = proposer.all().stream().map(Person::name).toList();
    String rule =
        "{ who: [\"%s\"], targets: [%s], actions: [kubernetes.scale], approvers: [\"@GROUP\"] }"
            .formatted(String.join("\", \"", names), target);
    return refused(
        rules.isEmpty()
            ? Text.of("one-off.off", rule)
            : Text.of("one-off.no-rule", String.join(" + ", names), target, rule));
  }

  /** Checks a whole definition, with its gate and its undo steps. */
  public void check(OneOffRule rule, Proposer proposer, PinnedRunbook runbook) {
    Step.Group gated = OneOffShape.gatedSteps(runbook);
    List<String> approvers = gated.gate().orElseThrow().approvers();
    if (approvers.isEmpty() || !rule.approvers().containsAll(approvers)) {
      throw refused(Text.of("one-off.other-approvers", String.join(", ", rule.approvers())));
    }
    if (!gated.name().equals(OneOff.GATE) && !gated.name().equals(gateName(rule, proposer))) {
      throw refused(Text.of("one-off.no-break-glass"));
    }
    for (Step.Action step : actions(runbook)) {
      new AllowedCalls(rule, runners, OneOffShape.label(step)).check(step.action(), step.with());
    }
  }

  /** The name of the gate's step, by which the policy knows whether break-glass applies. */
  static String gateName(OneOffRule rule, Proposer proposer) {
    return rule.breakGlass() && proposer.agent().isEmpty() ? OneOff.BREAKABLE_GATE : OneOff.GATE;
  }

  /**
   * Checks the definition of a run, and one of its calls with the inputs that it really has. The
   * caller verifies that the call is a step of that definition, and that its approval is genuine.
   */
  public void checkCall(StartRecord start, PinnedRunbook runbook, ActionCall call, String action) {
    if (start.mode() != Mode.EXECUTE
        || !start.target().equals(call.target())
        || !call.changes().isEmpty()) {
      throw refused(Text.of("one-off.call-differs", call.step()));
    }
    Step.Group gated = OneOffShape.gatedSteps(runbook);
    if (call.approval().filter(proof -> !isDecisionOf(gated, proof)).isPresent()) {
      throw refused(Text.of("one-off.other-approval", call.step()));
    }
    Proposer proposer = new Proposer(start.requester(), start.agent());
    var _ =
        underSomeRule(
            proposer,
            start.target().name(),
            rule -> {
              check(rule, proposer, runbook);
              if (actions(runbook).stream().noneMatch(step -> isUndoneBy(step, call, action))) {
                new AllowedCalls(rule, runners, call.step()).check(action, call.input());
              }
              return rule;
            });
  }

  private static boolean isDecisionOf(Step.Group gated, GateProof proof) {
    return proof.standing().isEmpty()
        && proof.question().gate().equals(gated.name())
        && proof.question().approvers().equals(gated.gate().orElseThrow().approvers());
  }

  /** An allowed change brings its inverse along: that of this catalogue, and not the pinned one. */
  private boolean isUndoneBy(Step.Action step, ActionCall call, String action) {
    if (!call.step().equals(step.name() + "/undo")
        || !(catalogue.find(step.action()).map(it -> it.choose(step.with())).orElse(null)
            instanceof ContractFacts facts)
        || !(facts.inverse() instanceof Inverse.ByAction inverse)) {
      return false;
    }
    SortedMap<String, Object> inputs = inverse.inputs(step.with());
    return inverse.action().equals(action)
        && Stream.of("service", "operation")
            .allMatch(name -> Objects.equals(inputs.get(name), call.input().get(name)));
  }

  private static List<Step.Action> actions(PinnedRunbook runbook) {
    return Outline.of(runbook.definition()).placedSteps().stream()
        .map(PlacedStep::step)
        .filter(Step.Action.class::isInstance)
        .map(Step.Action.class::cast)
        .toList();
  }

  static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.NOT_ALLOWED, why);
  }
}
