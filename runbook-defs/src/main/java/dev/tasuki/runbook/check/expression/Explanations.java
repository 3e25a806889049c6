package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.check.Advice;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.expression.FunctionNames;
import dev.tasuki.runbook.expression.TypedExpressions;
import dev.tasuki.runbook.expression.TypedExpressions.Complaint;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the CEL errors of one expression in the terms of the runbook language. */
final class Explanations {
  private static final Pattern UNDEFINED = Pattern.compile("undefined field '(.*)'");
  private static final Pattern UNDECLARED = Pattern.compile("undeclared reference to '([^']*)'.*");
  private static final Pattern OWNER = Pattern.compile("([A-Za-z][A-Za-z0-9_]*)\\s*$");
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
  private static final Pattern OPENS =
      Pattern.compile("(?:orValue|or|hasValue|value) does not take");
  private static final Pattern OPERAND =
      Pattern.compile("[A-Za-z][A-Za-z0-9_]*(?:\\.[A-Za-z][A-Za-z0-9_]*|\\[\\d+\\])*$");
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9_]+");

  private final Subject subject;
  private final Scalar scalar;
  private final Scope scope;
  private final TypedExpressions typed;
  private final String text;
  private final int offset;

  /**
   * Of an expression in a scalar.
   *
   * @param offset where the expression begins in the scalar
   */
  Explanations(
      Subject subject,
      Scalar scalar,
      Scope scope,
      TypedExpressions typed,
      String text,
      int offset) {
    this.subject = subject;
    this.scalar = scalar;
    this.scope = scope;
    this.typed = typed;
    this.text = text;
    this.offset = offset;
  }

  static boolean isUnknownName(Complaint complaint) {
    return UNDEFINED.matcher(complaint.message()).matches()
        || UNDECLARED.matcher(complaint.message()).matches();
  }

  void report(Complaint complaint) {
    Matcher undefined = UNDEFINED.matcher(complaint.message());
    if (undefined.matches()) {
      field(complaint.offset(), undefined.group(1));
      return;
    }
    Matcher undeclared = UNDECLARED.matcher(complaint.message());
    if (undeclared.matches()) {
      undeclared(complaint.offset(), undeclared.group(1));
      return;
    }
    Place place = place(complaint.offset());
    boolean opens = OPENS.matcher(complaint.message()).lookingAt();
    if (complaint.message().contains("optional") && !opens) {
      mayBeAbsent(place, complaint);
      return;
    }
    Problem problem =
        Problem.error(
            RunbookError.EXPRESSION_INVALID,
            place,
            complaint
                .about(literal(complaint.offset()))
                .orElseGet(() -> Text.of("cel.wrong", complaint.text())));
    subject.add(Advice.on(complaint.message(), text).map(problem::withHint).orElse(problem));
  }

  /** The text in quotes that stands there. */
  private Text literal(int at) {
    Matcher quoted = QUOTED.matcher(text);
    if (!quoted.find(Math.min(at, text.length()))) {
      return Text.of("subject.this-literal");
    }
    String written = quoted.group();
    return written.startsWith("'")
        ? Text.literal(written)
        : Text.of("subject.quoted", written.substring(1, written.length() - 1));
  }

  private void mayBeAbsent(Place place, Complaint complaint) {
    Optional<Absence> absent = Absence.in(text, typed);
    subject.error(
        RunbookError.EXPRESSION_INVALID,
        absent.map(found -> scalar.placeOf(offset + found.at(), found.length())).orElse(place),
        absent
            .map(found -> Text.of("absent.because", found.reason()))
            .orElse(Text.of("cel.absent.value", complaint.text())),
        Text.of("absent.hint", ".orValue(…)"));
  }

  private void undeclared(int at, String name) {
    // CEL names the place of the bracket or the dot.
    int behind = text.lastIndexOf(name, at);
    int from =
        behind >= 0 && text.substring(behind, at).strip().equals(name)
            ? behind
            : text.indexOf(name, at);
    int start = from < 0 ? at : from;
    String after = text.substring(Math.min(text.length(), start + name.length())).stripLeading();
    if (from >= 0 && after.startsWith("(")) {
      boolean member = text.substring(0, start).stripTrailing().endsWith(".");
      List<String> known = member ? FunctionNames.member() : FunctionNames.global();
      Optional<Text> near = NearestName.of(name, known).map(NearestName::proposal);
      Problem problem =
          Problem.error(
              RunbookError.REFERENCE_UNKNOWN,
              scalar.placeOf(offset + start, name.length()),
              Text.of("function.unknown", name));
      subject.add(near.or(() -> swapped(name, member)).map(problem::withHint).orElse(problem));
      return;
    }
    subject.add(new UnknownVariable(subject, scope).problem(place(at), name));
  }

  private static Optional<Text> swapped(String name, boolean member) {
    if (member && FunctionNames.global().contains(name)) {
      return Optional.of(Text.of("write.quoted", name + "(…)"));
    }
    return !member && FunctionNames.member().contains(name)
        ? Optional.of(Text.of("write.quoted", "…." + name + "(…)"))
        : Optional.empty();
  }

  private void field(int at, String field) {
    Matcher owner = OWNER.matcher(text.substring(0, at));
    String of = owner.find() ? owner.group(1) : "";
    int start = Math.max(at, text.indexOf(field, at));
    Place place = scalar.placeOf(offset + start, field.length());
    boolean root = at == of.length() || !text.startsWith(".", Math.max(0, at - of.length() - 1));
    if (root && List.of("steps", "state", "failure").contains(of)) {
      subject.add(new UnknownVariable(subject, scope).step(place, of, field));
      return;
    }
    if (root && of.equals("vars")) {
      subject.add(new UnknownVariable(subject, scope).variable(place, field));
      return;
    }
    if (root && of.equals("params")) {
      subject.unknown(
          RunbookError.REFERENCE_UNKNOWN,
          place,
          Text.of("parameter.unknown", field),
          field,
          subject.parameters(scope.frame()).stream().map(Parameter::name).toList(),
          Text.of("known.parameters"));
      return;
    }
    subject.unknown(
        RunbookError.REFERENCE_UNKNOWN,
        place,
        of.isEmpty()
            ? Text.of("field.unknown-of-value", field)
            : Text.of("field.unknown", of, field),
        field,
        fieldsOf(at),
        Text.of("known.fields"));
  }

  /** The fields of what stands before the dot; those of all types around where that is unclear. */
  private Collection<String> fieldsOf(int dot) {
    Matcher operand = OPERAND.matcher(text.substring(0, dot));
    if (operand.find()) {
      ValueType type = scope.type(operand.group());
      ValueType plain = type instanceof ValueType.Maybe maybe ? maybe.of() : type;
      if (plain instanceof ValueType.Structure structure) {
        return structure.fields().stream().map(ValueType.Field::name).toList();
      }
    }
    SortedSet<String> all = typed.fieldNames();
    return NearestName.of(text.substring(dot + 1), all).isPresent() || all.size() > 24
        ? all
        : List.of();
  }

  /** The word or sign at this offset of the expression. */
  private Place place(int at) {
    Matcher word = WORD.matcher(text);
    int length = word.find(Math.min(at, text.length())) && word.start() == at ? word.end() - at : 1;
    return scalar.placeOf(offset + at, length);
  }
}
