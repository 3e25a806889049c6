package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Optional;

/** How a plan writes the templates of a runbook, or of one of its blocks. */
@FunctionalInterface
public interface ShownTemplates {
  String of(Template template);

  /** The text of a gate's request, and how long its changes stay if that is limited. */
  default String ofGate(Gate gate) {
    return gate.limit()
        .map(limit ->
            Text.of("planned.asks.timed", of(gate.ask()), of(limit.length())).in(language()))
        .orElseGet(() -> of(gate.ask()));
  }

  default Locale language() {
    return Locale.ENGLISH;
  }

  /**
   * Says that something is conditional, without the expression. It is empty where only expressions
   * are shown.
   *
   * @param title of the group or case that has the condition
   */
  default String when(Expression condition, Optional<Template> title) {
    return "";
  }

  /** For the steps of a block that is called here, which has parameters of its own. */
  default ShownTemplates inside(Step.Block block) {
    return this;
  }

  /** For the own keys of a step, at any depth of the runbook. */
  default ShownTemplates at(PlacedStep step) {
    return Outline.block(step).map(call -> at(call).inside((Step.Block) call.step())).orElse(this);
  }
}
