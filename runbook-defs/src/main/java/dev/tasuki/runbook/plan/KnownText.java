package dev.tasuki.runbook.plan;

import dev.tasuki.problem.RunbookException;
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
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The templates of a runbook on one line each, with the values that are known before it runs. */
public final class KnownText implements ShownTemplates {
  private static final int LONGEST = 1_500;
  private static final int NEAR = 20;
  private static final Bindings NOTHING = Bindings.of(Map.of());

  private static final Pattern SENTENCE_END = Pattern.compile("[.?](?= )|[。？]");
  private static final Pattern ALL_PARAMETERS =
      Pattern.compile("\\bparams\\b(?!\\.\\??\\w+\\b(?!\\())");
  private static final Pattern PARAMETER = Pattern.compile("\\bparams\\.\\??(\\w+)");

  private final Body body;
  private final Bindings known;

  /** The parameters by which conditions are decided before the run. */
  private final Bindings fixed;

  private final boolean expressions;
  private final Optional<Call> call;
  private final Locale language;
  private final ValueWords words;
  private final ConditionWords conditionWords;

  /** The block whose inside this is, and the scope around it. */
  private record Call(Step.Block block, KnownText caller) {}

  /** The steps of one runbook or block. */
  private record Body(String file, List<Step> steps) {}

  private KnownText(
      Body body,
      Bindings known,
      Bindings fixed,
      boolean expressions,
      Optional<Call> call,
      Locale language) {
    this.body = body;
    this.fixed = fixed;
    this.known = known;
    this.expressions = expressions;
    this.call = call;
    this.language = language;
    ValueSources sources = new ValueSources(body.file(), body.steps());
    this.words = new ValueWords(sources, language);
    this.conditionWords = new ConditionWords(sources, call.isPresent(), language);
  }

  /** What only the run will know is named in words, such as {@code ‹version›}. */
  public static KnownText inWords(RunbookDefinition runbook, Bindings known, Locale language) {
    return new KnownText(body(runbook), known, NOTHING, false, Optional.empty(), language);
  }

  /** Where neither parameters nor a target are given. */
  public static KnownText beforeAnyStart(RunbookDefinition runbook, Locale language) {
    return inWords(runbook, NOTHING, language);
  }

  /** What only the run will know is its expression, in angle brackets. */
  public static KnownText withExpressions(
      RunbookDefinition runbook, Bindings known, Locale language) {
    return new KnownText(body(runbook), known, NOTHING, true, Optional.empty(), language);
  }

  private static Body body(RunbookDefinition runbook) {
    return new Body(
        runbook.id(), runbook.body().stream().flatMap(phase -> phase.steps().stream()).toList());
  }

  /** The same for a run that has exactly these parameters, so that they decide its conditions. */
  public KnownText decidedBy(SortedMap<String, Object> parameters) {
    return new KnownText(
        body, known, Bindings.of(Map.of("params", parameters)), expressions, call, language);
  }

  @Override
  public KnownText inside(Step.Block block) {
    return new KnownText(
        new Body(block.block(), block.steps()),
        known,
        fixed,
        expressions,
        Optional.of(new Call(block, this)),
        language);
  }

  @Override
  public String when(Expression condition) {
    return TerminalText.line(conditionWords.of(condition), LONGEST);
  }

  public Locale language() {
    return language;
  }

  @Override
  public KnownText at(PlacedStep step) {
    return Outline.block(step).map(call -> at(call).inside((Step.Block) call.step())).orElse(this);
  }

  /** When the last branch of a choice is taken. */
  String otherwise() {
    return conditionWords.otherwise();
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

  /** Conditions in words that must all hold, as one phrase. */
  public static String allOf(List<String> conditions, Locale language) {
    return Terms.spaced(
        conditions.stream()
            .reduce((some, next) -> Text.of("planned.words.when.all", some, next).in(language))
            .orElse(""));
  }

  /** What a loop is said to go over, by the name of its item. */
  public static String forEach(String item, Locale language) {
    String name = new Terms(language).of(Terms.isThing(item) ? item : "item");
    return Terms.spaced(Text.of("planned.words.when.each", name).in(language));
  }

  @Override
  public String of(Template template) {
    return TerminalText.line(filled(template.text()), LONGEST);
  }

  private String filled(String template) {
    StringBuilder text = new StringBuilder();
    String lastCode = "";
    String lastValue = "";
    int lastEnd = 0;
    for (TemplateText.Part part : TemplateText.parse(template).parts()) {
      switch (part) {
        case TemplateText.Literal literal -> text.append(literal.text());
        case TemplateText.Code code -> {
          String value = value(code.text().strip());
          // "From ‹version› to ‹version›" would read as no change.
          boolean twin =
              value.equals(lastValue)
                  && !code.text().equals(lastCode)
                  && text.length() - lastEnd <= NEAR;
          text.append(twin ? words.another(value) : value);
          lastCode = code.text();
          lastValue = value;
          lastEnd = text.length();
        }
      }
    }
    return text.toString();
  }

  private String value(String code) {
    try {
      return bindings(code, known)
          .map(all -> Expressions.text(new Template("${" + code + "}"), all))
          // An empty parameter would leave a hole in its sentence.
          .map(
              text ->
                  text.isEmpty() && PARAMETER.matcher(code).matches() ? words.inText(code) : text)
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
      return words.inText(code);
    }
    String name = parameter.group(1);
    return call.flatMap(
            one ->
                one.block().with().get(name) instanceof String given
                    ? Optional.of(one.caller().filled(given))
                    : Optional.empty())
        .filter(text -> text.chars().anyMatch(Character::isLetterOrDigit))
        .orElseGet(() -> words.inText(code));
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
