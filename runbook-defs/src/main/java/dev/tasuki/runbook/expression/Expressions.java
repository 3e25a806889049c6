package dev.tasuki.runbook.expression;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelErrorCode;
import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.Program;
import dev.cel.runtime.planner.ProgramPlanner;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.CompletedRecord;
import dev.tasuki.values.type.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates expressions and templates. Nothing here reads a clock or the world: equal bindings give
 * equal values. Work and size are bounded. Programs are cached; safe for use by several threads.
 *
 * <p>All methods throw {@link RunbookException} with {@code EXPRESSION_INVALID} when an expression
 * does not compile, fails, gives no value, or one of the wrong kind.
 */
public final class Expressions {
  /** Variables that every expression may name, whether bound or not. */
  static final List<String> ROOTS =
      List.of(
          "alert", "failure", "input", "now", "params", "result", "run", "state", "steps", "target",
          "vars");

  private static final Text ABSENT = Text.of("cel.operand-absent");
  private static final Pattern MISSING_KEY =
      Pattern.compile("key '(.*?)' is not present", Pattern.DOTALL);
  private static final int MOST_PROGRAMS = 5_000;
  private static final ProgramPlanner PLANNER =
      ShallowConverter.plannerOf(CelEnvironment.runtime());
  private static final Checkers CHECKERS = new Checkers();
  private static final ConcurrentMap<Key, Program> PROGRAMS = new ConcurrentHashMap<>();

  private Expressions() {}

  /** The names are sorted; lists are much quicker to compare than sorted sets. */
  private record Key(
      String text,
      Optional<Long> part,
      List<String> names,
      boolean opensOptionals,
      boolean trimsText) {}

  /** The value, of the kinds that {@link Bindings} names. */
  public static Object evaluate(Expression expression, Bindings bindings) {
    return evaluate(expression.text(), bindings);
  }

  /** Only looks whether it compiles with these variables. */
  public static void compile(Expression expression, List<String> variables) {
    SortedMap<String, Object> unknown = new TreeMap<>();
    variables.forEach(name -> unknown.put(name, ""));
    var _ = program(expression.text(), Optional.empty(), new Bindings(unknown));
  }

  /** The value where an optional is of no use: one that has a value is opened. */
  public static Object needed(Expression expression, Bindings bindings) {
    Object value = evaluate(expression, bindings);
    try {
      return bindings.opensOptionals() ? OptionalOperands.value(value) : value;
    } catch (OptionalOperands.AbsentOperand e) {
      throw invalid(expression.text(), ABSENT, e);
    }
  }

  public static boolean test(Expression condition, Bindings bindings) {
    Object value = needed(condition, bindings);
    if (value instanceof Boolean holds) {
      return holds;
    }
    throw invalid(condition.text(), Text.of("expression.not-boolean", kind(value)), null);
  }

  /** Whether an expression failed since a map lacks a key that it asks for. */
  public static boolean lacksKey(RunbookException failure) {
    return failure.getCause() instanceof CelEvaluationException cel
        && cel.getErrorCode() == CelErrorCode.ATTRIBUTE_NOT_FOUND;
  }

  /**
   * Whether a template failed only since something is absent: an optional, or a key that it names.
   * A key that it computes, as in {@code {"a": 1}[alert.labels.kind]}, is a value that does not
   * fit.
   */
  public static boolean lacksValue(RunbookException failure, String template) {
    // CEL loses the error's code in a condition, and keeps only its message.
    String cause = String.valueOf(failure.getCause());
    Matcher named = MISSING_KEY.matcher(cause);
    boolean isNamed = named.find();
    if (!isNamed && !lacksKey(failure)) {
      return absent(failure) || cause.contains("failed with arg(s) 'Optional.empty'");
    }
    String key =
        isNamed
            ? named.group(1)
            : cause.replaceFirst("(?s).*?evaluation error[^ ]*( at \\S+)? ", "");
    return Pattern.compile("[.?\"']" + Pattern.quote(key) + "(?![\\w-])").matcher(template).find();
  }

  /** The value of a template: typed if it is one single {@code ${…}}, else text. */
  public static Object render(Template template, Bindings bindings) {
    TemplateText parsed = parse(template.text());
    Optional<TemplateText.Code> single = parsed.single();
    return single.isPresent()
        ? evaluate(single.get().text(), bindings)
        : text(parsed.parts(), bindings, UnaryOperator.identity());
  }

  public static String text(Template template, Bindings bindings) {
    return text(template, bindings, UnaryOperator.identity());
  }

  /**
   * As {@link #text(Template, Bindings)}, with the text of each {@code ${…}} written by {@code
   * writer}.
   */
  public static String text(Template template, Bindings bindings, UnaryOperator<String> writer) {
    return text(parse(template.text()).parts(), bindings, writer);
  }

  /** Text that only reports: a {@code ${…}} that needs an absent value is written {@code (?)}. */
  public static String report(Template template, Bindings bindings) {
    StringBuilder report = new StringBuilder();
    for (TemplateText.Part part : parse(template.text()).parts()) {
      try {
        report.append(text(List.of(part), bindings, UnaryOperator.identity()));
      } catch (RunbookException e) {
        if (!absent(e)) {
          throw e;
        }
        report.append("(?)");
      }
    }
    return report.toString();
  }

  private static boolean absent(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof OptionalOperands.AbsentOperand || absent(failure.getCause()));
  }

  /** The value of a template where an optional is of no use. */
  public static Object renderNeeded(Template template, Bindings bindings) {
    return parse(template.text())
        .single()
        .map(code -> needed(new Expression(code.text()), bindings))
        .orElseGet(() -> text(template, bindings));
  }

  /**
   * A JSON tree whose strings are templates, as a JSON tree of their values: durations and
   * timestamps become ISO-8601 text, entries and items that are empty optionals are left out.
   */
  public static Object renderTree(Object jsonTree, Bindings bindings) {
    Object value = renderNode(jsonTree, bindings);
    if (value instanceof Optional<?> optional && optional.isEmpty()) {
      throw invalid(String.valueOf(jsonTree), Text.of("expression.absent"), null);
    }
    return Values.toJson(value);
  }

  /** Like {@link #renderTree}, for the inputs of an action. AWS gets no field that it left out. */
  public static Object renderInputs(String action, Map<String, Object> with, Bindings bindings) {
    Object inputs = renderNode(with, bindings);
    return Values.toJson(action.equals("aws.call") ? CompletedRecord.asGiven(inputs) : inputs);
  }

  private static Object renderNode(Object node, Bindings bindings) {
    return switch (node) {
      case String text -> render(new Template(text), bindings);
      case Map<?, ?> map -> {
        SortedMap<String, Object> rendered = new TreeMap<>();
        map.forEach((key, value) -> {
          String name = text(parse(key.toString()).parts(), bindings, UnaryOperator.identity());
          if (rendered.put(name, renderNode(value, bindings)) != null) {
            throw invalid(key.toString(), Text.of("expression.duplicate-key", name), null);
          }
        });
        yield rendered;
      }
      case List<?> list -> list.stream().map(item -> renderNode(item, bindings)).toList();
      default -> node;
    };
  }

  private static TemplateText parse(String text) {
    TemplateText parsed = TemplateText.parse(text);
    parsed
        .flaw()
        .ifPresent(flaw -> {
          throw invalid(text, flaw.message(), null);
        });
    return parsed;
  }

  private static String text(
      List<TemplateText.Part> parts, Bindings bindings, UnaryOperator<String> writer) {
    StringBuilder text = new StringBuilder();
    for (TemplateText.Part part : parts) {
      switch (part) {
        case TemplateText.Literal literal -> text.append(literal.text());
        case TemplateText.Code code -> {
          Object value = needed(new Expression(code.text()), bindings);
          text.append(
              OlderValues.under(bindings, () -> OlderValues.text(value))
                  .map(writer)
                  .orElseThrow(() ->
                      invalid(
                          code.text(), Text.of("expression.value-not-text", kind(value)), null)));
        }
      }
    }
    return text.toString();
  }

  private static Object evaluate(String text, Bindings bindings) {
    return evaluate(text, Optional.empty(), bindings);
  }

  /** Evaluates the expression, or only one part of its syntax tree. */
  static Object evaluate(String text, Optional<CelExpr> part, Bindings bindings) {
    Program program = program(text, part, bindings);
    try {
      return OlderValues.under(
              bindings,
              () -> Values.fromCel(program.eval(bindings.variables())).map(OlderValues::ifOlder))
          .orElseThrow(() -> invalid(text, Text.of("expression.unknown-type"), null));
    } catch (CelEvaluationException e) {
      throw invalid(text, absent(e) ? ABSENT : CelComplaints.atRunTime(e), e);
    }
  }

  private static Program program(String text, Optional<CelExpr> part, Bindings bindings) {
    List<String> names = new ArrayList<>(bindings.variables().keySet());
    names.removeAll(ROOTS);
    Key key =
        new Key(
            text, part.map(CelExpr::id), names, bindings.opensOptionals(), bindings.trimsText());
    Program known = PROGRAMS.get(key);
    if (known != null) {
      return known;
    }
    ParsedExpression parsed = CelEnvironment.parse(text);
    Map<String, CelType> types = new TreeMap<>();
    ROOTS.forEach(name -> types.put(name, SimpleType.DYN));
    names.forEach(name -> types.put(name, SimpleType.DYN));
    try {
      CelAbstractSyntaxTree whole = parsed.result().getAst();
      CelAbstractSyntaxTree written =
          part.map(it -> CelAbstractSyntaxTree.newParsedAst(it, whole.getSource())).orElse(whole);
      CelAbstractSyntaxTree opened =
          bindings.opensOptionals() ? OptionalOperands.opened(written) : written;
      CelAbstractSyntaxTree tree =
          CHECKERS
              .of(parsed, types)
              .check(bindings.trimsText() ? TrimmedConversions.in(opened) : opened)
              .getAst();
      Program program = PLANNER.plan(tree);
      if (PROGRAMS.size() >= MOST_PROGRAMS) {
        PROGRAMS.clear();
      }
      PROGRAMS.put(key, program);
      return program;
    } catch (CelValidationException e) {
      throw invalid(text, CelComplaints.atCompileTime(e.getErrors()), e);
    } catch (CelEvaluationException e) {
      throw invalid(text, CelComplaints.atRunTime(e), e);
    }
  }

  private static Text kind(Object value) {
    return switch (value) {
      case String text -> Text.of("value.kind.text");
      case Long whole -> Text.of("expected.whole");
      case Number real -> Text.of("expected.number");
      case Boolean bool -> Text.of("expected.bool");
      case Optional<?> optional -> Text.of("value.kind.optional");
      case List<?> list -> Text.of("yaml.kind.list");
      case Map<?, ?> map -> Text.of("value.kind.map");
      default ->
          Text.of("value.kind.other", value.getClass().getSimpleName().toLowerCase(Locale.ROOT));
    };
  }

  private static RunbookException invalid(String text, Text complaint, @Nullable Throwable cause) {
    String shown = ShortText.of(text, 201);
    RunbookException invalid =
        new RunbookException(
            RunbookError.EXPRESSION_INVALID, Text.of("expression.no-value", shown, complaint));
    invalid.initCause(cause);
    return invalid;
  }
}
