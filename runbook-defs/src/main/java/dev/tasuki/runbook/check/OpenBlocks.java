package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.check.expression.TypedDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.Sources;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * The inlined blocks in which the caller's constants select an action's variant. Their outputs,
 * risks and inputs are known only in the caller's copy.
 */
final class OpenBlocks {
  private final Set<PlacedStep> blocks = Collections.newSetFromMap(new IdentityHashMap<>());

  OpenBlocks(TypedDefinition program, Sources sources) {
    for (PlacedStep placed : program.outline().placedSteps()) {
      if (placed.step() instanceof Step.Action action
          && (isOpen(program, action) || isFilled(sources, action))) {
        Outline.block(placed).ifPresent(blocks::add);
      }
    }
  }

  boolean has(PlacedStep block) {
    return blocks.contains(block);
  }

  /**
   * Whether the caller also passes a template for an input that must be constant to determine what
   * the action does.
   */
  private static boolean isOpen(TypedDefinition program, Step.Action action) {
    return (program.facts(action).isEmpty() || ScriptRules.applyTo(action.action()))
        && program.catalogue().find(action.action()).map(ContractSchema::of).stream()
            .flatMap(schema -> schema.inputs().stream())
            .filter(ContractSchema.Input::takesNoTemplate)
            .anyMatch(input -> isTemplate(String.valueOf(action.with().get(input.name()))));
  }

  private static boolean isFilled(Sources sources, Step.Action action) {
    return action.with().keySet().stream().anyMatch(name -> isFilled(sources, action, name));
  }

  /** Whether a template stands in the block where the copy has a caller's constant. */
  static boolean isFilled(Sources sources, Step.Action action, String input) {
    return sources
        .scalar(action, "with", input)
        .filter(written -> isTemplate(written.text()))
        .filter(_ -> !isTemplate(String.valueOf(action.with().get(input))))
        .isPresent();
  }

  private static boolean isTemplate(String text) {
    return TemplateText.parse(text).literal().isEmpty();
  }
}
