package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.expression.PhraseTexts;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.expression.TypedExpressions;
import dev.tasuki.runbook.expression.TypedExpressions.Complaint;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.TypeText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.LookAlikes;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Checks an expression or template scalar, and reports problems at their source positions. */
public final class ExpressionCheck {
  private final Subject subject;
  private final Scalar scalar;
  private final Scope scope;

  public ExpressionCheck(Subject subject, Scalar scalar, Scope scope) {
    this.subject = subject;
    this.scalar = scalar;
    this.scope = scope;
  }

  /** The scalar is CEL and nothing else; its value is true or false. */
  public void condition(String key) {
    requireBool(key, expression(key, true));
  }

  /** The scalar is {@code true}, {@code false}, or a template that gives one of them. */
  void flag(String key) {
    if (!List.of("true", "false").contains(scalar.text())) {
      requireBool(key, template(true));
    }
  }

  private void requireBool(String key, Optional<ValueType> type) {
    if (type.isPresent()
        && !(type.get() instanceof ValueType.Bool)
        && !(type.get() instanceof ValueType.Dyn)) {
      Problem problem =
          Problem.error(
              RunbookError.EXPRESSION_INVALID,
              scalar.place(),
              Text.of(
                  "condition.wrong-type", key, TypeText.of(type.get()), Text.of("expected.bool")));
      subject.add(problem.withHint(conditionHint(type.get())));
    }
  }

  private Text conditionHint(ValueType type) {
    return switch (type) {
      case ValueType.Maybe _ -> open(scalar.text(), ".orValue(false)");
      case ValueType.Text _ -> Text.of("condition.compare.hint", "… == \"…\"");
      case ValueType.Int _, ValueType.Real _ -> Text.of("condition.compare.hint", "… > 0");
      case ValueType.Listing _ -> Text.of("condition.count.hint");
      case ValueType.Bool _,
          ValueType.Span _,
          ValueType.Moment _,
          ValueType.Secret _,
          ValueType.Dyn _,
          ValueType.Mapping _,
          ValueType.Structure _ ->
          Text.of("condition.compare-with.hint");
    };
  }

  /** How to open what may be absent, and why it may be. */
  Text open(String expression, String how) {
    return Absence.in(expression, scope.over(expression))
        .map(Absence::reason)
        .orElse(Text.of("absent.value"))
        .then(Text.of("absent.hint", how));
  }

  /** The scalar is CEL and nothing else, of any type; no secret. */
  Optional<ValueType> value(String key) {
    Optional<ValueType> type = expression(key, false);
    if (type.isPresent() && SecretTypes.in(type.get())) {
      exposed(0, scalar.text().length());
      return Optional.empty();
    }
    return type;
  }

  private Optional<ValueType> expression(String key, boolean used) {
    if (scalar.text().contains("${")) {
      subject.error(
          RunbookError.TEMPLATE_INVALID,
          scalar.placeOf(scalar.text().indexOf("${"), 2),
          Text.of("expression.needless-template", key),
          Text.of("expression.needless-template.hint"));
      return Optional.empty();
    }
    // The list of a loop is the one value that is not kept under a name.
    return check(scalar.text(), 0, used, !used && !key.equals("in"));
  }

  /** The scalar is a template: its type; empty if something is wrong with it. */
  public Optional<ValueType> template() {
    return template(false);
  }

  private Optional<ValueType> template(boolean shown) {
    TemplateText template = TemplateText.parse(scalar.text());
    if (template.flaw().isPresent()) {
      TemplateText.Flaw flaw = template.flaw().get();
      subject.error(
          RunbookError.TEMPLATE_INVALID, scalar.placeOf(flaw.offset(), 2), flaw.message());
      return Optional.empty();
    }
    Optional<TemplateText.Code> single = template.single();
    if (single.isPresent()) {
      return check(single.get().text(), single.get().offset(), shown, false);
    }
    boolean fine = true;
    for (TemplateText.Part part : template.parts()) {
      if (part instanceof TemplateText.Code code) {
        fine &=
            check(code.text(), code.offset(), true, false)
                .map(type -> text(code, type))
                .orElse(false);
      }
    }
    return fine ? Optional.of(new ValueType.Text()) : Optional.empty();
  }

  /** A template that is shown to users, also where it is one expression. */
  public void text() {
    TemplateText template = TemplateText.parse(scalar.text());
    Optional<ValueType> type = template(true);
    if (type.isPresent() && template.single().isPresent()) {
      text(template.single().get(), type.get());
    }
  }

  private boolean text(TemplateText.Code code, ValueType type) {
    if (SecretTypes.in(type)) {
      exposed(code.offset(), code.text().length());
      return false;
    }
    Optional<Text> hint =
        switch (type) {
          case ValueType.Listing _ -> Optional.of(Text.of("expression.join.hint"));
          case ValueType.Maybe _ -> Optional.of(open(code.text(), ".orValue(…)"));
          case ValueType.Mapping _ -> Optional.of(Text.of("expression.entry.hint"));
          case ValueType.Structure _ -> Optional.of(Text.of("expression.field.hint"));
          case ValueType.Text _,
              ValueType.Int _,
              ValueType.Real _,
              ValueType.Bool _,
              ValueType.Span _,
              ValueType.Moment _,
              ValueType.Secret _,
              ValueType.Dyn _ ->
              Optional.empty();
        };
    hint.ifPresent(next ->
        subject.error(
            RunbookError.EXPRESSION_INVALID,
            scalar.placeOf(code.offset(), code.text().length()),
            Text.of("expression.not-text", code.text().strip(), TypeText.of(type)),
            next));
    return hint.isEmpty();
  }

  private void exposed(int offset, int length) {
    subject.error(
        RunbookError.SECRET_EXPOSED,
        scalar.placeOf(offset, Math.max(1, length)),
        Text.of("secret.written", scalar.text().substring(offset, offset + length).strip()),
        Text.of("secret.pass.hint"));
  }

  /** {@code named}: it is a value of {@code set}, {@code keep} or {@code outputs}. */
  private Optional<ValueType> check(String text, int offset, boolean used, boolean named) {
    TypedExpressions typed = scope.over(text);
    TypedExpressions.Result result = typed.check(text);
    if (result.complaints().isEmpty()) {
      if (result.secretAt().isPresent()) {
        subject.error(
            RunbookError.SECRET_EXPOSED,
            scalar.placeOf(offset + result.secretAt().getAsInt(), 1),
            Text.of("secret.in-expression"),
            Text.of("secret.pass.hint"));
        return Optional.empty();
      }
      if (!named && result.tree().filter(tree -> tree.any(PhraseTexts::isTranslated)).isPresent()) {
        subject.error(
            RunbookError.EXPRESSION_INVALID,
            scalar.placeOf(offset, text.length()),
            Text.of("texts.words.misplaced"),
            Text.of("texts.words.misplaced.hint"));
        return Optional.empty();
      }
      result
          .tree()
          .ifPresent(tree ->
              new WrittenExpression(subject, scalar, scope, text, offset).check(tree, used));
      return Optional.of(result.type());
    }
    Optional<LookAlikes.Sign> sign = LookAlikes.inExpression(text);
    if (sign.isPresent()) {
      subject.error(
          RunbookError.EXPRESSION_INVALID,
          scalar.placeOf(offset + sign.get().at(), 1),
          Text.of("sign.in-expression", sign.get().name()),
          sign.get().correction());
      return Optional.empty();
    }
    Explanations explanations = new Explanations(subject, scalar, scope, typed, text, offset);
    List<Complaint> unknown =
        result.complaints().stream().filter(Explanations::isUnknownName).toList();
    // What follows any other complaint is often about CEL's own confusion.
    List<Complaint> shown = unknown.isEmpty() ? result.complaints().subList(0, 1) : unknown;
    shown.forEach(explanations::report);
    return Optional.empty();
  }
}
