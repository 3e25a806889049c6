package dev.tasuki.runbook.check.input;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.check.expression.ExpressionCheck;
import dev.tasuki.runbook.check.expression.Scope;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;

/** Checks that a trigger specifies a target, all required parameters and no unknown ones. */
public final class TriggersFill implements Rule {
  @Override
  public void check(Subject subject) {
    subject.definition().triggers().forEach(trigger -> check(subject, trigger));
  }

  private static void check(Subject subject, Trigger trigger) {
    Scope scope = subject.scopes().ofTrigger();
    subject
        .sources()
        .scalar(trigger, "when")
        .ifPresent(scalar -> new ExpressionCheck(subject, scalar, scope).condition("when"));
    target(subject, trigger, scope);
    GivenArguments given =
        new GivenArguments(
            subject, scope, Text.of("subject.it"), subject.definition().parameters());
    for (String name : trigger.with().keySet()) {
      boolean known =
          given.checkValue(
              name,
              key -> subject.sources().node(trigger, "with", key),
              key -> subject.sources().keyPlace(trigger, "with", key),
              RunbookError.TRIGGER_INCOMPLETE);
      if (!known && !subject.program().broken().contains(name)) {
        unknown(subject, trigger, name);
      }
    }
    for (Parameter parameter : subject.definition().parameters()) {
      if (parameter.required() && !trigger.with().containsKey(parameter.name())) {
        subject.error(
            RunbookError.TRIGGER_INCOMPLETE,
            subject.sources().place(trigger),
            Text.of("trigger.parameter-missing", parameter.name()),
            Text.of("trigger.parameter-missing.hint", parameter.name()));
      }
    }
  }

  private static void target(Subject subject, Trigger trigger, Scope scope) {
    boolean none = subject.definition().target() == TargetKind.NONE;
    if (trigger.target().isEmpty() && !none) {
      subject.error(
          RunbookError.TRIGGER_INCOMPLETE,
          subject.sources().place(trigger),
          Text.of("trigger.target-missing", subject.definition().target().text()),
          Text.of("trigger.target-missing.hint", "${alert.labels.cluster}"));
    }
    if (trigger.target().isPresent() && none) {
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().keyPlace(trigger, "target"),
          Text.of("trigger.no-target"),
          Text.of("hint.remove-it"));
    }
    subject
        .sources()
        .scalar(trigger, "target")
        .ifPresent(scalar -> {
          new ExpressionCheck(subject, scalar, scope).text();
          new PatternFit(
                  subject,
                  scope,
                  Text.of("subject.quoted", "target"),
                  ParameterReading.pattern(ParameterType.CLUSTER))
              .check(scalar);
        });
  }

  private static void unknown(Subject subject, Trigger trigger, String name) {
    subject.unknown(
        RunbookError.REFERENCE_UNKNOWN,
        subject.sources().keyPlace(trigger, "with", name),
        Text.of("parameter.unknown", name),
        name,
        subject.definition().parameters().stream().map(Parameter::name).toList(),
        Text.of("known.parameters"));
  }
}
