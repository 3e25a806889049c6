package dev.tasuki.runbook.check.input;

import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.problem.Place;
import java.util.Optional;

/** Locates the caller's argument that a block passes unchanged to an action. */
final class CallersValue {
  private static final String PARAMETER = "params.";

  private CallersValue() {}

  /** The place in the file that runs the outermost of these blocks; empty outside of blocks. */
  static Optional<Place> place(Subject subject, PlacedStep node, String written) {
    Optional<Place> place = Optional.empty();
    Optional<String> parameter = parameter(written);
    Optional<PlacedStep> frame = Outline.block(node);
    while (parameter.isPresent()
        && frame.isPresent()
        && frame.get().step() instanceof Step.Block block) {
      place = Optional.of(subject.sources().place(block, "with", parameter.get()));
      parameter =
          Optional.ofNullable(block.with().get(parameter.get()))
              .map(String::valueOf)
              .flatMap(CallersValue::parameter);
      frame = Outline.block(frame.get());
    }
    return place;
  }

  /** The name of the parameter that a template names, and nothing beside it. */
  static Optional<String> parameter(String written) {
    return TemplateText.parse(written)
        .single()
        .map(code -> code.text().strip())
        .filter(code -> code.startsWith(PARAMETER))
        .map(code -> code.substring(PARAMETER.length()));
  }
}
