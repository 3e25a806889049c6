package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.check.expression.Dependence;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * What names the target of a change is known when its gate opens, and so are the files of a script;
 * from {@code dangerous} up, every input is.
 */
public final class GateTargetsKnown implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.body()) {
      Optional<PlacedStep> gate = node.gated();
      if (gate.isPresent()
          && node.step() instanceof Step.Action action
          && (subject.changes(action) || ScriptRules.applyTo(action.action()))) {
        subject
            .facts(action)
            .ifPresent(facts -> check(subject, node, action, facts.schema(), gate.get()));
      }
    }
  }

  /** Approvers never see the value of a secret, so waiting for it would tell them nothing. */
  private static boolean isScriptSecret(Step.Action action, ContractSchema.Input input) {
    return input.secret() && ScriptRules.applyTo(action.action());
  }

  private static void check(
      Subject subject,
      PlacedStep node,
      Step.Action action,
      ContractSchema schema,
      PlacedStep gate) {
    boolean all = subject.risks(action, Risk.DANGEROUS);
    for (ContractSchema.Input input : schema.inputs()) {
      Optional<Object> value = Optional.ofNullable(action.with().get(input.name()));
      boolean files = ScriptRules.applyTo(action.action()) && input.name().equals(RunScript.FILES);
      if (value.isPresent()
          && (input.target() || files || (all && !isScriptSecret(action, input)))) {
        Dependence.onSteps(subject.program(), value.get(), node, gate)
            .ifPresent(step ->
                subject.error(
                    RunbookError.GATE_TOO_EARLY,
                    subject.sources().place(action, "with", input.name()),
                    Text.of(
                        "gate.too-early",
                        input.target()
                            ? Text.of("subject.target")
                            : files ? Text.of("gate.early.files") : Text.of("gate.early.input"),
                        input.name(),
                        step.step().name(),
                        gate.step().name()),
                    Text.of("gate.too-early.hint")));
      }
    }
  }
}
