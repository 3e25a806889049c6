package dev.tasuki.runbook.check.input;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.catalogue.value.InputLimits;
import dev.tasuki.catalogue.value.InputLimits.BrokenLimit;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.check.expression.Assignable;
import dev.tasuki.runbook.check.expression.ExpressionCheck;
import dev.tasuki.runbook.check.expression.Scope;
import dev.tasuki.runbook.check.expression.SecretTypes;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.script.LiteralInputs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.type.TypeText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.VisibleText;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;

/** Checks the value of one input, literal or template, against its type and bounds. */
final class InputValue {
  private final Subject subject;
  private final PlacedStep node;
  private final String action;
  private final ContractSchema.Input input;
  private final boolean isField;

  InputValue(Subject subject, PlacedStep node, String action, ContractSchema.Input input) {
    this(subject, node, action, input, false);
  }

  private InputValue(
      Subject subject,
      PlacedStep node,
      String action,
      ContractSchema.Input input,
      boolean isField) {
    this.isField = isField;
    this.subject = subject;
    this.node = node;
    this.action = action;
    this.input = input;
  }

  void check(YamlNode value) {
    value(value, input.type());
  }

  private void value(YamlNode value, ValueType type) {
    switch (value) {
      case Scalar scalar -> scalar(scalar, type);
      case Listing list -> {
        if (type instanceof ValueType.Listing expected) {
          list.items().forEach(item -> item(item, expected.of()));
          limits(list, type, list.items());
        } else if (type instanceof ValueType.Dyn) {
          list.items().forEach(item -> item(item, type));
        } else {
          wrong(list, Text.of("yaml.kind.list"), type);
        }
      }
      case Mapping map -> mapping(map, type);
      case YamlNode.Nothing nothing -> {}
    }
  }

  private void item(YamlNode item, ValueType type) {
    if (item instanceof YamlNode.Nothing) {
      subject.warning(
          RunbookError.VALUE_WRONG_KIND,
          item.place(),
          Text.of("input.null-item", input.name()),
          Text.of("input.null-item.hint"));
    }
    value(item, type);
  }

  private void mapping(Mapping map, ValueType type) {
    switch (type) {
      case ValueType.Mapping expected -> {
        map.entries().forEach(entry -> entry(entry, expected.of()));
        limits(map, type, map.entries());
      }
      case ValueType.Dyn _ -> map.entries().forEach(entry -> entry(entry, type));
      case ValueType.Structure _ -> fields(map);
      case ValueType.Text _,
          ValueType.Int _,
          ValueType.Real _,
          ValueType.Bool _,
          ValueType.Span _,
          ValueType.Moment _,
          ValueType.Secret _,
          ValueType.Listing _,
          ValueType.Maybe _ ->
          wrong(map, Text.of("yaml.kind.mapping"), type);
    }
  }

  /** Keys of maps are templates too; those of records are names. */
  private void entry(YamlNode.Entry entry, ValueType type) {
    if (entry.name().contains("${")) {
      new ExpressionCheck(subject, entry.key(), subject.scopes().ofInputs(node)).text();
    }
    if (entry.value() instanceof YamlNode.Nothing) {
      subject.warning(
          RunbookError.VALUE_WRONG_KIND,
          entry.key().place(),
          Text.of("input.null-entry", entry.name()),
          Text.of("input.null-item.hint"));
    }
    value(entry.value(), type);
  }

  private void fields(Mapping map) {
    for (YamlNode.Entry entry : map.entries()) {
      Optional<ContractSchema.Input> field = input.field(entry.name());
      if (field.isPresent()) {
        new InputValue(subject, node, action, field.get(), true).check(entry.value());
      } else {
        subject.unknown(
            RunbookError.INPUT_INVALID,
            entry.key().place(),
            Text.of("input.field-unknown", input.name(), action, entry.name()),
            entry.name(),
            input.fields().stream().map(ContractSchema.Input::name).toList(),
            Text.of("known.fields"));
      }
    }
    for (ContractSchema.Input field : input.fields()) {
      if (field.required() && map.entry(field.name()).isEmpty()) {
        subject.error(
            RunbookError.INPUT_INVALID,
            map.place(),
            Text.of(
                "input.field-missing",
                input.name(),
                action,
                field.name(),
                subject.description(action, field)),
            Text.of(
                "input.field-missing.hint",
                field.name(),
                field.example().isEmpty() ? "…" : field.example()));
      }
    }
  }

  void noTemplate(Place place) {
    subject.error(
        RunbookError.TEMPLATE_INVALID,
        place,
        Text.of("input.takes-no-template", input.name()),
        input.words().isEmpty()
            ? Text.of("input.takes-no-template.hint")
            : Text.of("write.one-of", words()));
  }

  private void scalar(Scalar scalar, ValueType type) {
    TemplateText template = TemplateText.parse(scalar.text());
    if (template.literal().isPresent() && template.flaw().isEmpty()) {
      literal(scalar, template.literal().get(), type);
      return;
    }
    // The words of a field decide nothing about the action, and are checked again when it runs.
    if (isField ? input.constant() : input.takesNoTemplate()) {
      noTemplate(scalar.place());
      return;
    }
    Scope scope = subject.scopes().ofInputs(node);
    Optional<ValueType> value = new ExpressionCheck(subject, scalar, scope).template();
    value
        .filter(given -> !(template.single().isEmpty() && type instanceof ValueType.Span))
        .ifPresent(given -> typed(scalar, given, type));
    if (value.isPresent() && type instanceof ValueType.Text) {
      input
          .pattern()
          .ifPresent(pattern -> new PatternFit(subject, scope, named(), pattern).check(scalar));
    }
  }

  private Text named() {
    return Text.of("subject.input", input.name());
  }

  private void typed(Scalar scalar, ValueType given, ValueType type) {
    if (given instanceof ValueType.Maybe maybe) {
      if (input.required() || holdsVariables()) {
        subject.error(
            RunbookError.INPUT_INVALID,
            scalar.place(),
            Text.of("input.may-be-absent", Text.of("subject.input", input.name())),
            Text.of("absent.hint", ".orValue(…)"));
      } else {
        typed(scalar, maybe.of(), type);
      }
    } else if (SecretTypes.in(given)) {
      secret(scalar, given);
    } else if (input.secret() && !(given instanceof ValueType.Dyn)) {
      subject.error(
          RunbookError.INPUT_INVALID,
          scalar.place(),
          Text.of(
              "input.type-mismatch",
              Text.of("subject.input", input.name()),
              Text.of("expected.secret.given"),
              TypeText.of(given)),
          Text.of("secret.declare.hint"));
    } else if (!Assignable.to(given, type)
        && !isMomentAsText(given, type)
        && !(holdsVariables()
            && (given instanceof ValueType.Int || given instanceof ValueType.Bool))) {
      Optional<PassedRecord> passed =
          action.equals("aws.call") ? Optional.of(new PassedRecord(given, type)) : Optional.empty();
      if (passed.filter(PassedRecord::fits).isEmpty()) {
        wrong(
            scalar,
            TypeText.of(given),
            type,
            Assignable.conversion(given, type).or(() -> passed.flatMap(PassedRecord::hint)));
      }
    }
  }

  /** A script's variables are never absent, since their names are part of its digest. */
  private boolean holdsVariables() {
    return ScriptRules.applyTo(action) && input.type() instanceof ValueType.Mapping;
  }

  /**
   * Whether a timestamp is passed to a text input. Actions can read its format, unless the input
   * has its own pattern.
   */
  private boolean isMomentAsText(ValueType given, ValueType type) {
    return given instanceof ValueType.Moment
        && type instanceof ValueType.Text
        && input.pattern().isEmpty();
  }

  private void secret(Scalar scalar, ValueType given) {
    if (!input.secret() || !(given instanceof ValueType.Secret)) {
      subject.error(
          RunbookError.SECRET_EXPOSED,
          scalar.place(),
          Text.of("input.takes-no-secret", input.name(), action),
          ScriptRules.applyTo(action)
              ? Text.of("input.takes-no-secret.hint", "secrets", action)
              : Text.of("input.takes-no-secret.hint", "bearer", "http.probe"));
    }
  }

  private void literal(Scalar scalar, String text, ValueType type) {
    switch (type) {
      case ValueType.Secret _ when !text.startsWith("secret:") ->
          subject.error(
              RunbookError.SECRET_EXPOSED,
              scalar.place(),
              Text.of("input.secret.literal", input.name()));
      case ValueType.Text _, ValueType.Secret _ -> limits(scalar, type, text);
      case ValueType.Int _ when scalar.value() instanceof Long n -> limits(scalar, type, n);
      case ValueType.Real _ when scalar.value() instanceof Number n -> limits(scalar, type, n);
      case ValueType.Bool _ when scalar.value() instanceof Boolean -> {}
      case ValueType.Span _ when DurationText.parse(text).isPresent() -> limits(scalar, type, text);
      case ValueType.Span _ ->
          subject.error(
              RunbookError.INPUT_INVALID,
              scalar.place(),
              DurationText.complaint(input.name(), text));
      case ValueType.Moment _ when MomentText.parse(text).isPresent() -> {}
      case ValueType.Moment _ ->
          wrong(
              scalar,
              Text.of("subject.quoted", text),
              type,
              Optional.of(MomentText.correction(text)));
      case ValueType.Dyn _ -> letters(scalar);
      case ValueType.Maybe maybe -> literal(scalar, text, maybe.of());
      case ValueType.Int _,
          ValueType.Real _,
          ValueType.Bool _,
          ValueType.Listing _,
          ValueType.Mapping _,
          ValueType.Structure _ ->
          wrong(scalar, scalar.kind(), type);
    }
  }

  /**
   * Warns if an input of any type gets text that is parsed as a number, and so loses its spelling.
   */
  private void letters(Scalar scalar) {
    if (scalar.value() instanceof Number number && TypedJson.losesLetters(scalar)) {
      subject.warning(
          RunbookError.VALUE_WRONG_KIND,
          scalar.place(),
          Text.of("input.read-as-number", scalar.text(), number),
          Text.of("input.read-as-number.hint", scalar.text()));
    }
  }

  private void limits(YamlNode written, ValueType type, Object value) {
    Optional<BrokenLimit> broken = new InputLimits(input, VisibleText::of).brokenBy(type, value);
    if (broken.isPresent()) {
      Problem problem =
          Problem.error(RunbookError.INPUT_INVALID, written.place(), broken.get().message());
      subject.add(hint(broken.get(), value.toString()).map(problem::withHint).orElse(problem));
    }
  }

  private Optional<Text> hint(BrokenLimit broken, String text) {
    if (broken.kind() == InputLimits.LimitKind.PATTERN && LiteralInputs.has(action, input.name())) {
      return Optional.of(Text.of("script-step.interpreter.hint"));
    }
    return switch (broken.kind()) {
      case WORDS -> NearestName.of(text, input.words()).map(NearestName::proposal);
      case PATTERN ->
          Optional.of(
              text.endsWith("\n") && !text.strip().contains("\n")
                  ? PatternFit.withoutLineEnd()
                  : Text.of("input.example.hint", input.example()));
      case BOUNDS -> Optional.empty();
    };
  }

  private void wrong(YamlNode value, Text given, ValueType type) {
    wrong(value, given, type, Optional.empty());
  }

  private void wrong(YamlNode value, Text given, ValueType type, Optional<Text> hint) {
    Problem problem =
        Problem.error(
            RunbookError.INPUT_INVALID,
            value.place(),
            Text.of("input.wrong-kind", input.name(), action, given, word(type)));
    subject.add(hint.map(problem::withHint).orElse(problem));
  }

  private static Text word(ValueType type) {
    return switch (type) {
      case ValueType.Bool _ -> Text.of("expected.bool");
      case ValueType.Moment _ -> Text.of("expected.timestamp", "2026-11-22T09:00:00Z");
      default -> TypeText.of(type);
    };
  }

  private String words() {
    return String.join(", ", input.words());
  }
}
