package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.Optional;

/**
 * A {@code timeout} is not shorter than the time that the action itself is given by its input
 * {@code within}: cut off earlier, it cannot say what it has done.
 */
final class TimeoutsSuffice implements Rule {
  private static final String WITHIN = "within";

  @Override
  public void check(Subject subject) {
    if (subject.hasErrors()) {
      return;
    }
    for (PlacedStep node : subject.written()) {
      if (node.step() instanceof Step.Action action) {
        within(subject, node, action)
            .ifPresent(within -> {
              action.timeout().ifPresent(own -> own(subject, node, action, own, within));
              around(subject, node, within);
            });
      }
    }
  }

  private static Optional<Duration> within(Subject subject, PlacedStep node, Step.Action action) {
    Optional<Object> given = Optional.ofNullable(action.with().get(WITHIN));
    Optional<String> preset =
        subject
            .facts(action)
            .flatMap(facts -> facts.schema().input(WITHIN))
            .flatMap(ContractSchema.Input::preset);
    return given
        .map(String::valueOf)
        .or(() -> preset)
        .flatMap(text -> duration(subject, node, text));
  }

  private static void own(
      Subject subject, PlacedStep node, Step.Action action, Template timeout, Duration within) {
    duration(subject, node, timeout.text())
        .filter(time -> time.compareTo(within) < 0)
        .ifPresent(time ->
            subject.warning(
                RunbookError.VALUE_OUT_OF_BOUNDS,
                subject.sources().place(action, "timeout"),
                Text.of(
                    action.with().containsKey(WITHIN)
                        ? "timeout.below-action"
                        : "timeout.below-action-default",
                    DurationText.write(time),
                    action.action(),
                    DurationText.write(within)),
                Text.of("timeout.below-action.hint")));
  }

  /** The innermost group that ends before the action has to. */
  private static void around(Subject subject, PlacedStep node, Duration within) {
    for (PlacedStep placed : node.outwards()) {
      if (placed.step() instanceof Step.Composite group
          && !node.unwinding()
          && group
              .timeout()
              .flatMap(timeout -> duration(subject, placed, timeout.text()))
              .filter(time -> time.compareTo(within) < 0)
              .isPresent()) {
        subject.warning(
            RunbookError.VALUE_OUT_OF_BOUNDS,
            subject.sources().place(group, "timeout"),
            Text.of(
                "timeout.below-step",
                group.timeout().map(Template::text).orElse(""),
                node.step().name(),
                DurationText.write(within)),
            Text.of("timeout.below-step.hint"));
        return;
      }
    }
  }

  /** The literal duration, or the default value of the parameter that the text refers to. */
  private static Optional<Duration> duration(Subject subject, PlacedStep node, String text) {
    return subject.parameters(subject.scopes().of(node).frame()).stream()
        .filter(parameter -> text.replace(" ", "").equals("${params." + parameter.name() + "}"))
        .findFirst()
        .flatMap(Parameter::defaultValue)
        .map(String::valueOf)
        .flatMap(DurationText::parse)
        .or(() -> DurationText.parse(text));
  }
}
