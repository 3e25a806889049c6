package dev.tasuki.runbook.check.input;

import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.check.expression.Scope;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.parameter.ParameterValues.Complaint;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.yaml.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** Checks the {@code with} arguments of a call against the declared parameters. */
final class GivenArguments {
  private final Subject subject;
  private final Scope scope;
  private final Text to;
  private final List<Parameter> parameters;
  private final boolean filledIn;

  /**
   * Given to something.
   *
   * @param to as it is named in messages, such as {@code the runbook "api-restart"}
   */
  GivenArguments(Subject subject, Scope scope, Text to, List<Parameter> parameters) {
    this(subject, scope, to, parameters, false);
  }

  /**
   * Given to something.
   *
   * @param filledIn whether users give what is missing, when they start it
   */
  GivenArguments(
      Subject subject, Scope scope, Text to, List<Parameter> parameters, boolean filledIn) {
    this.subject = subject;
    this.scope = scope;
    this.to = to;
    this.parameters = parameters;
    this.filledIn = filledIn;
  }

  /**
   * Checks them all.
   *
   * @param node finds what is written for a name
   * @param key finds the place of a name
   * @param place for what is missing
   */
  void check(
      SortedMap<String, Object> with,
      Function<String, Optional<YamlNode>> node,
      Function<String, Place> key,
      Place place) {
    for (String name : with.keySet()) {
      if (!checkValue(name, node, key, RunbookError.CHILD_INVALID)) {
        subject.unknown(
            RunbookError.CHILD_INVALID,
            key.apply(name),
            Text.of("argument.unknown", to, name),
            name,
            parameters.stream().map(Parameter::name).toList(),
            Text.of("known.parameters"));
      }
    }
    for (Parameter parameter : parameters) {
      if (parameter.required() && !filledIn && !with.containsKey(parameter.name())) {
        subject.error(
            RunbookError.CHILD_INVALID,
            place,
            parameter
                .description()
                .map(what -> Text.of("argument.missing-described", to, parameter.name(), what))
                .orElseGet(() -> Text.of("argument.missing", to, parameter.name())),
            Text.of("write.with", parameter.name(), "…"));
      }
    }
  }

  /** Checks what is given under this name; false if no parameter has or had the name. */
  boolean checkValue(
      String name,
      Function<String, Optional<YamlNode>> node,
      Function<String, Place> key,
      RunbookError code) {
    Optional<Complaint> twice = ParameterValues.givenTwice(parameters, name);
    twice.ifPresent(
        it -> subject.error(code, key.apply(name), it.message(), it.hint().orElseThrow()));
    for (Parameter parameter : parameters) {
      if (parameter.name().equals(name)) {
        parameter.names().stream()
            .flatMap(written -> node.apply(written).stream())
            .forEach(new ParameterValue(subject, scope, parameter, code)::check);
        return true;
      }
    }
    return twice.isPresent();
  }
}
