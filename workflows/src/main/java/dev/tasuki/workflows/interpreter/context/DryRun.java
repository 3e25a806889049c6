package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.StepReads;
import dev.tasuki.runbook.outline.StepVisibility;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Dry-run mode: reads and forms run normally, and each change is replaced by its preview. A step
 * that needs the output of a previewed change is reported as not simulated.
 *
 * <p>After the first such change, waits are skipped and failed conditions do not fail the run,
 * because the target is not in the state that a real run would produce.
 */
public final class DryRun {
  private static final Text PREFIX = Text.of("dry-run.name");

  private final Run run;

  DryRun(Run run) {
    this.run = run;
  }

  public boolean on() {
    return run.start.body().mode() == Mode.DRY_RUN;
  }

  /** Whether a step has been simulated, so that the target differs from that of a real run. */
  public boolean begun() {
    return on() && run.memory.steps().values().stream().anyMatch(step -> step.result.simulated());
  }

  /** The path of a simulated step whose output this step needs; empty if this step can run. */
  public Optional<String> missing(Node reader) {
    if (!on()) {
      return Optional.empty();
    }
    return StepReads.of(reader.step).stream()
        .filter(reference -> !reference.root().equals("state"))
        .flatMap(reference -> run.scope.meant(reader, reference).stream())
        .filter(node -> Outline.visibility(node.placed, reader.placed) == StepVisibility.SURE)
        .filter(this::lacks)
        .map(node -> node.path)
        .findFirst();
  }

  /** Whether a step ended without its output, because the dry run previewed or skipped it. */
  public boolean lacks(Node node) {
    StepMemory step = run.step(node);
    boolean gives = StepResults.has(node.step) || node.step instanceof Step.Set;
    return on() && step.result.simulated() && gives && step.over();
  }

  /** Skips a step that cannot be simulated. */
  public void passBy(Node node, Text why) {
    run.begin(node);
    run.step(node).result.simulate(Optional.empty());
    run.over(node, StepState.NOT_RUN, Text.of("dry-run.not-simulated", why));
  }

  /** Completes a change step with only its preview. */
  public void looked(Node node, Look look) {
    StepMemory step = run.step(node);
    step.result.simulate(Optional.of(look.fidelity()));
    Text effects =
        look.effects().isEmpty()
            ? Text.of("dry-run.no-effect")
            : Text.join("; ", look.effectTexts());
    Text seen = Text.of("dry-run.effects", inWords(look.fidelity()), effects);
    run.over(
        node,
        StepState.DONE,
        node.gate().isPresent() ? Text.join("; ", step.detail(), seen) : seen);
  }

  private static Text inWords(Fidelity fidelity) {
    return switch (fidelity) {
      case FULL -> Text.of("dry-run.fidelity.full");
      case PERMISSION_ONLY -> Text.of("dry-run.fidelity.permission-only");
      case NONE -> Text.of("dry-run.fidelity.none");
    };
  }

  /** Completes a step whose wait or failed condition the dry run ignores. */
  public void waived(Node node, Text what) {
    run.over(node, StepState.DONE, Text.join(": ", PREFIX, what));
  }

  /** Shows the approval request that a real run would open. */
  public void shown(Node node) {
    GateMemory gate = run.gate(node);
    Text who =
        gate.policy().map(p -> ValueText.approvers(p.approvals())).orElse(Text.of("step.nobody"));
    run.sayOfWaiters(gate, Text.of("dry-run.would-ask", PREFIX, who, gate.contents.ask()));
  }

  /** Shows why its approval request could not be prepared. */
  public void notShown(Node node, Text why) {
    run.sayOfWaiters(run.gate(node), Text.of("dry-run.request-failed", PREFIX, why));
  }

  /** Whether a step's detail says that its approval request could not be prepared. */
  public static boolean couldNotAsk(Text detail) {
    return detail.argumentOf("dry-run.request-failed", 1).isPresent();
  }

  /**
   * Summarizes how many changes were previewed, at which fidelity, and how many steps could not be
   * simulated.
   */
  public Text summary() {
    Map<Fidelity, Integer> looked = new EnumMap<>(Fidelity.class);
    int passedBy = 0;
    for (StepMemory step : run.memory.steps().values()) {
      if (step.result.fidelity().isPresent()) {
        looked.merge(step.result.fidelity().get(), 1, Integer::sum);
      } else if (step.result.simulated()) {
        passedBy++;
      }
    }
    Text changes =
        Text.of(
            "dry-run.fidelities",
            looked.getOrDefault(Fidelity.FULL, 0),
            looked.getOrDefault(Fidelity.PERMISSION_ONLY, 0),
            looked.getOrDefault(Fidelity.NONE, 0));
    return passedBy == 0
        ? Text.of("dry-run.summary", changes)
        : Text.of(
            passedBy == 1 ? "dry-run.summary-one-skipped" : "dry-run.summary-skipped",
            changes,
            passedBy);
  }
}
