package dev.tasuki.runbook.outline;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import java.util.List;

/**
 * Finds the forms whose answers can affect an approval. If the runbook never reads an answer, it is
 * only recorded, and its author may still approve.
 */
public final class AnswerUse {
  private AnswerUse() {}

  /** Names of the forms whose answers are read, in the order of the file. */
  public static List<String> forms(Outline outline) {
    return outline.placedSteps().stream()
        .map(PlacedStep::step)
        .filter(Step.Ask.class::isInstance)
        .map(Step::name)
        .filter(form -> anywhere(outline, form))
        .distinct()
        .toList();
  }

  /**
   * Whoever reads it may lead to an approval request, or show it; so any step counts, wherever it
   * is.
   */
  public static boolean anywhere(Outline outline, String form) {
    List<Reference> answers =
        List.of(
            new Reference("steps", form),
            new Reference("steps", ""),
            new Reference("state", form),
            new Reference("state", ""));
    return outline.placedSteps().stream()
        .map(PlacedStep::step)
        .anyMatch(step -> reads(step, answers));
  }

  private static boolean reads(Step step, List<Reference> answers) {
    boolean block =
        step instanceof Step.Block copied
            && copied.outputs().values().stream()
                .flatMap(output -> References.of(output.text()).stream())
                .anyMatch(answers::contains);
    return block || StepReads.of(step).stream().anyMatch(answers::contains);
  }
}
