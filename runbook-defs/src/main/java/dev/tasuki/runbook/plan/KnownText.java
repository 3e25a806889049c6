package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The templates of a runbook on one line each, with the values that are known before it runs. */
public final class KnownText implements ShownTemplates {
  private static final int LONGEST = 1_500;
  private static final Bindings NOTHING = Bindings.of(Map.of());

  private static final Pattern SENTENCE_END = Pattern.compile("[.?](?= )|[。？]");
  private static final Pattern ALL_PARAMETERS =
      Pattern.compile("\\bparams\\b(?!\\.\\??\\w+\\b(?!\\())");
  private static final Pattern PARAMETER = Pattern.compile("\\bparams\\.\\??(\\w+)");

  private final Bindings known;

  /** The parameters by which conditions are decided before the run. */
  private final Bindings fixed;

  private final boolean expressions;
  private final Optional<Call> call;
  private final Locale language;
  private final Set<String> forms;
  private final UnknownValues placeholders;

  /** The block whose inside this is, and the scope around it. */
  private record Call(Step.Block block, KnownText caller) {}

  private KnownText(
      Bindings known,
      Bindings fixed,
      boolean expressions,
      Optional<Call> call,
      Locale language,
      Set<String> forms) {
    this.fixed = fixed;
    this.known = known;
    this.expressions = expressions;
    this.call = call;
    this.language = language;
    this.forms = forms;
    this.placeholders = new UnknownValues(language, forms);
  }

  /** What only the run will know stands as its name, such as {@code ‹version›}. */
  public static KnownText inWords(Bindings known, Locale language) {
    return new KnownText(known, NOTHING, false, Optional.empty(), language, Set.of());
  }

  /** Where neither parameters nor a target are given. */
  public static KnownText beforeAnyStart(Locale language) {
    return inWords(NOTHING, language);
  }

  /** What only the run will know is its expression, in angle brackets. */
  public static KnownText withExpressions(Bindings known, Locale language) {
    return new KnownText(known, NOTHING, true, Optional.empty(), language, Set.of());
  }

  /** The same for a run that has exactly these parameters, so that they decide its conditions. */
  public KnownText decidedBy(SortedMap<String, Object> parameters) {
    return new KnownText(
        known, Bindings.of(Map.of("params", parameters)), expressions, call, language, forms);
  }

  /** The same for this runbook, so that the answers to its forms are called what they are. */
  public KnownText within(RunbookDefinition runbook) {
    Set<String> ids =
        Outline.of(runbook).placedSteps().stream()
            .map(PlacedStep::step)
            .filter(Step.Ask.class::isInstance)
            .map(Step::name)
            .collect(Collectors.toSet());
    return new KnownText(known, fixed, expressions, call, language, ids);
  }

  @Override
  public KnownText inside(Step.Block block) {
    return new KnownText(
        known, fixed, expressions, Optional.of(new Call(block, this)), language, forms);
  }

  @Override
  public String when(Expression condition, Optional<Template> title) {
    String when =
        title
            .map(it -> Text.of("planned.if.titled", of(it)).in(language))
            .orElse(StepConditions.untitled(language));
    List<String> names = parametersIn(condition.text()).distinct().toList();
    return names.isEmpty()
        ? when
        : Text.of(
                names.size() == 1 ? "planned.if.parameter" : "planned.if.parameters",
                when,
                String.join(", ", names))
            .in(language);
  }

  /** The runbook's parameters that this code reads, directly or as the inputs of a block. */
  private Stream<String> parametersIn(String code) {
    Stream<String> names = PARAMETER.matcher(code).results().map(read -> read.group(1));
    if (call.isEmpty()) {
      return names;
    }
    return names
        .map(name -> call.get().block().with().getOrDefault(name, "").toString())
        .flatMap(call.get().caller()::parametersIn);
  }

  @Override
  public Locale language() {
    return language;
  }

  @Override
  public KnownText at(PlacedStep step) {
    return Outline.block(step).map(call -> at(call).inside((Step.Block) call.step())).orElse(this);
  }

  /** Whether a condition holds whatever the run finds; empty if only the run can tell. */
  Optional<Boolean> decided(Expression condition) {
    if (ALL_PARAMETERS.matcher(condition.text()).find()) {
      return Optional.empty();
    }
    try {
      return bindings(condition.text(), fixed).map(all -> Expressions.test(condition, all));
    } catch (RunbookException needsTheRun) {
      return Optional.empty();
    }
  }

  @Override
  public String of(Template template) {
    return TerminalText.line(filled(template.text()), LONGEST);
  }

  /** The whole text of a template; empty if only the run can tell. */
  public Optional<Object> exactly(String template) {
    try {
      return bindings(template, known).map(all -> Expressions.text(new Template(template), all));
    } catch (RunbookException needsTheRun) {
      return Optional.empty();
    }
  }

  private String filled(String template) {
    StringBuilder text = new StringBuilder();
    for (TemplateText.Part part : TemplateText.parse(template).parts()) {
      switch (part) {
        case TemplateText.Literal literal -> text.append(literal.text());
        case TemplateText.Code code -> text.append(value(code.text().strip()));
      }
    }
    return text.toString();
  }

  private String value(String code) {
    try {
      return bindings(code, known)
          .map(all -> Expressions.text(new Template("${" + code + "}"), all))
          // An empty parameter would leave a hole in its sentence.
          .map(text ->
              text.isEmpty() && PARAMETER.matcher(code).matches() ? placeholders.of(code) : text)
          .orElseGet(() -> unknown(code));
    } catch (RunbookException needsTheRun) {
      return unknown(code);
    }
  }

  private String unknown(String code) {
    if (expressions) {
      return "<" + code + ">";
    }
    Matcher parameter = PARAMETER.matcher(code);
    if (!parameter.matches()) {
      return placeholders.of(code);
    }
    String name = parameter.group(1);
    return call.flatMap(one ->
            one.block().with().get(name) instanceof String given
                ? Optional.of(one.caller().filled(given))
                : Optional.empty())
        .filter(text -> text.chars().anyMatch(Character::isLetterOrDigit))
        .orElseGet(() -> placeholders.of(code));
  }

  /** In a block, {@code params} are what its caller gives. Empty if one that is read is unknown. */
  private Optional<Bindings> bindings(String code, Bindings ofRun) {
    if (call.isEmpty()) {
      return Optional.of(ofRun);
    }
    Step.Block block = call.get().block();
    List<String> names = PARAMETER.matcher(code).results().map(read -> read.group(1)).toList();
    List<Parameter> read =
        block.parameters().stream().filter(parameter -> names.contains(parameter.name())).toList();
    SortedMap<String, Object> given = new TreeMap<>();
    for (Parameter parameter : read) {
      Object written = block.with().get(parameter.name());
      if (written != null) {
        Optional<Bindings> outside = call.get().caller().bindings(written.toString(), ofRun);
        if (outside.isEmpty()) {
          return Optional.empty();
        }
        given.put(parameter.name(), Expressions.renderTree(written, outside.get()));
      }
    }
    return Optional.of(ParameterValues.check(read, given))
        .filter(ParameterValues.Checked::ok)
        .map(checked -> ofRun.with("params", ParameterValues.bind(read, checked.values())));
  }

  /** The sentences at the beginning of a text that fit into a box of a chart; at least one. */
  public static String firstSentences(String text, int longest) {
    if (text.length() <= longest) {
      return text;
    }
    List<Integer> ends =
        SENTENCE_END
            .matcher(text)
            .results()
            .map(MatchResult::end)
            .filter(end -> isWhole(text.substring(0, end)))
            .toList();
    int end =
        ends.stream()
            .filter(at -> at <= longest)
            .reduce(Math::max)
            .orElse(ends.isEmpty() ? text.length() : ends.getFirst());
    return text.substring(0, end);
  }

  private static boolean isWhole(String text) {
    return text.chars().filter(c -> "‹(（".indexOf(c) >= 0).count()
        == text.chars().filter(c -> "›)）".indexOf(c) >= 0).count();
  }
}
