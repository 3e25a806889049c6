package dev.tasuki.runbook.check.input;

import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.check.expression.Assignable;
import dev.tasuki.runbook.check.expression.ExpressionCheck;
import dev.tasuki.runbook.check.expression.Scope;
import dev.tasuki.runbook.check.expression.SecretTypes;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.TypeText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks a literal or template argument against its parameter's declaration. */
final class ParameterValue {
  private final Subject subject;
  private final Scope scope;
  private final Parameter parameter;
  private final RunbookError code;

  ParameterValue(Subject subject, Scope scope, Parameter parameter, RunbookError code) {
    this.subject = subject;
    this.scope = scope;
    this.parameter = parameter;
    this.code = code;
  }

  void check(YamlNode value) {
    if (value instanceof Scalar scalar && isTemplate(scalar)) {
      template(scalar, ParameterReading.typeOf(parameter));
    } else if (value instanceof Listing list
        && parameter.type() == ParameterType.LIST
        && list.items().stream().anyMatch(ParameterValue::isTemplate)) {
      ValueType type = Assignable.plain(ParameterReading.typeOf(parameter));
      ValueType item = type instanceof ValueType.Listing items ? items.of() : type;
      list.items().stream()
          .filter(ParameterValue::isTemplate)
          .map(Scalar.class::cast)
          .forEach(scalar -> template(scalar, item));
    } else if (ParameterReading.of(
            parameter, TypedJson.of(value, ParameterReading.typeOf(parameter)))
        instanceof ParameterReading.Bad bad) {
      subject.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          value.place(),
          Text.of(
              "value.unexpected",
              Text.of("subject.parameter.quoted", parameter.name()),
              shown(value),
              bad.expected()));
    }
  }

  private static String shown(YamlNode value) {
    String text = String.valueOf(YamlNode.toJson(value));
    return ShortText.of(text, 80);
  }

  private static boolean isTemplate(YamlNode value) {
    return value instanceof Scalar scalar && TemplateText.parse(scalar.text()).literal().isEmpty();
  }

  private void template(Scalar scalar, ValueType type) {
    boolean single = TemplateText.parse(scalar.text()).single().isPresent();
    Optional<ValueType> value = new ExpressionCheck(subject, scalar, scope).template();
    value
        .filter(given -> single || !(Assignable.plain(type) instanceof ValueType.Span))
        .ifPresent(given -> typed(scalar, given, type));
    if (value.isPresent() && Assignable.plain(type) instanceof ValueType.Text) {
      patterns()
          .forEach(pattern ->
              new PatternFit(
                      subject,
                      scope,
                      Text.of("subject.parameter.quoted", parameter.name()),
                      pattern)
                  .check(scalar));
    }
  }

  private Stream<String> patterns() {
    ParameterType one = parameter.of().orElse(parameter.type());
    return Stream.concat(
        Stream.of(ParameterReading.pattern(one)).filter(pattern -> !pattern.isEmpty()),
        parameter.type() == ParameterType.LIST ? Stream.empty() : parameter.pattern().stream());
  }

  private void typed(Scalar scalar, ValueType given, ValueType type) {
    if (given instanceof ValueType.Maybe && parameter.required()) {
      subject.error(
          code,
          scalar.place(),
          Text.of("input.may-be-absent", Text.of("subject.parameter.quoted", parameter.name())),
          Text.of("absent.hint", ".orValue(…)"));
      return;
    }
    ValueType plain = Assignable.plain(given);
    ValueType taken = Assignable.plain(type);
    if (Assignable.to(plain, taken)) {
      return;
    }
    Problem problem =
        Problem.error(
            SecretTypes.in(plain) ? RunbookError.SECRET_EXPOSED : code,
            scalar.place(),
            Text.of(
                "input.type-mismatch",
                Text.of("subject.parameter.quoted", parameter.name()),
                TypeText.of(taken),
                TypeText.of(plain)));
    subject.add(Assignable.conversion(plain, taken).map(problem::withHint).orElse(problem));
  }
}
