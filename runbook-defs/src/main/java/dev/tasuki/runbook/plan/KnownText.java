package dev.tasuki.runbook.plan;

import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runs.view.TerminalText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The templates of a runbook on one line each, with the values that are known before it runs. */
public final class KnownText implements ShownTemplates {
  private static final int LONGEST = 300;
  private static final String UNKNOWN = "…";
  private static final Pattern PARAMETER = Pattern.compile("\\bparams\\.\\??(\\w+)");

  private final Bindings known;
  private final boolean expressions;
  private final Optional<Call> call;

  /** The block whose inside this is, and the scope around it. */
  private record Call(Step.Block block, KnownText caller) {}

  private KnownText(Bindings known, boolean expressions, Optional<Call> call) {
    this.known = known;
    this.expressions = expressions;
    this.call = call;
  }

  /** What only the run will know is an ellipsis, or in capitals the name of a block's parameter. */
  public static KnownText inWords(Bindings known) {
    return new KnownText(known, false, Optional.empty());
  }

  /** Where neither parameters nor a target are given: their names stand in capitals. */
  public static KnownText beforeAnyStart() {
    return inWords(Bindings.of(Map.of()));
  }

  /** What only the run will know is its expression, in angle brackets. */
  public static KnownText withExpressions(Bindings known) {
    return new KnownText(known, true, Optional.empty());
  }

  @Override
  public ShownTemplates inside(Step.Block block) {
    return new KnownText(known, expressions, Optional.of(new Call(block, this)));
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
          .map(text -> text.isEmpty() && PARAMETER.matcher(code).matches() ? UNKNOWN : text)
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
      return code.equals("target.name") ? "TARGET" : UNKNOWN;
    }
    String name = parameter.group(1);
    return call.flatMap(
            one ->
                one.block().with().get(name) instanceof String given
                    ? Optional.of(one.caller().filled(given))
                    : Optional.empty())
        .filter(text -> text.chars().anyMatch(Character::isLetterOrDigit))
        .orElseGet(() -> name.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(Locale.ROOT));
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
}
