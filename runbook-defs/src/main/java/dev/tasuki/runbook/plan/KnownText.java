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
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runs.terminal.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The templates of a runbook on one line each, with the values that are known before it runs. */
public final class KnownText implements ShownTemplates {
  private static final int LONGEST = 1_500;

  private static final Pattern SENTENCE_END = Pattern.compile("[.?](?= )|[。？]");
  private static final Pattern PARAMETER = Pattern.compile("\\bparams\\.\\??(\\w+)");

  private final Bindings known;
  private final boolean expressions;
  private final Optional<Call> call;
  private final Locale language;
  private final ValueWords words;
  private final ConditionWords conditionWords;

  /** The block whose inside this is, and the scope around it. */
  private record Call(Step.Block block, KnownText caller) {}

  private KnownText(
      List<Step> body, Bindings known, boolean expressions, Optional<Call> call, Locale language) {
    this.known = known;
    this.expressions = expressions;
    this.call = call;
    this.language = language;
    ValueSources sources = new ValueSources(body);
    this.words = new ValueWords(sources, language);
    this.conditionWords = new ConditionWords(sources, call.isPresent(), language);
  }

  /** What only the run will know is named in words, such as {@code ‹version›}. */
  public static KnownText inWords(RunbookDefinition runbook, Bindings known, Locale language) {
    return new KnownText(body(runbook), known, false, Optional.empty(), language);
  }

  /** Where neither parameters nor a target are given. */
  public static KnownText beforeAnyStart(RunbookDefinition runbook, Locale language) {
    return inWords(runbook, Bindings.of(Map.of()), language);
  }

  /** What only the run will know is its expression, in angle brackets. */
  public static KnownText withExpressions(
      RunbookDefinition runbook, Bindings known, Locale language) {
    return new KnownText(body(runbook), known, true, Optional.empty(), language);
  }

  private static List<Step> body(RunbookDefinition runbook) {
    return runbook.body().stream().flatMap(phase -> phase.steps().stream()).toList();
  }

  @Override
  public ShownTemplates inside(Step.Block block) {
    return new KnownText(
        block.steps(), known, expressions, Optional.of(new Call(block, this)), language);
  }

  @Override
  public String when(Expression condition) {
    return TerminalText.line(conditionWords.of(condition), LONGEST);
  }

  public Locale language() {
    return language;
  }

  /** The conditions without which a step is not reached, in words, the outermost first. */
  public List<String> conditions(PlacedStep step) {
    List<String> conditions = new ArrayList<>();
    for (PlacedStep placed : step.outwards().reversed()) {
      Optional<PlacedStep> around =
          placed.around().filter(_ -> placed.slot().kind() == Slot.Kind.BODY);
      if (around.isPresent() && around.get().step() instanceof Step.Choose choose) {
        int part = placed.slot().part();
        conditions.add(
            part < choose.cases().size()
                ? at(placed).when(choose.cases().get(part).when())
                : conditionWords.otherwise());
      }
      placed.step().head().when().map(at(placed)::when).ifPresent(conditions::add);
    }
    return conditions.stream().distinct().toList();
  }

  @Override
  public String of(Template template) {
    return TerminalText.line(filled(template.text()), LONGEST);
  }

  private String filled(String template) {
    return TemplateText.parse(template).parts().stream()
        .map(
            part ->
                switch (part) {
                  case TemplateText.Literal literal -> literal.text();
                  case TemplateText.Code code -> value(code.text().strip());
                })
        .collect(Collectors.joining());
  }

  private String value(String code) {
    try {
      return bindings(code)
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
  private Optional<Bindings> bindings(String code) {
    if (call.isEmpty()) {
      return Optional.of(known);
    }
    Step.Block block = call.get().block();
    List<String> names = PARAMETER.matcher(code).results().map(read -> read.group(1)).toList();
    List<Parameter> read =
        block.parameters().stream().filter(parameter -> names.contains(parameter.name())).toList();
    SortedMap<String, Object> given = new TreeMap<>();
    for (Parameter parameter : read) {
      Object written = block.with().get(parameter.name());
      if (written != null) {
        Optional<Bindings> outside = call.get().caller().bindings(written.toString());
        if (outside.isEmpty()) {
          return Optional.empty();
        }
        given.put(parameter.name(), Expressions.renderTree(written, outside.get()));
      }
    }
    return Optional.of(ParameterValues.check(read, given))
        .filter(ParameterValues.Checked::ok)
        .map(checked -> known.with("params", ParameterValues.bind(read, checked.values())));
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
