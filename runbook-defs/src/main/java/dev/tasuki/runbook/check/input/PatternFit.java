package dev.tasuki.runbook.check.input;

import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.check.expression.Scope;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.VisibleText;
import dev.tasuki.values.type.WholeMatch;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Whether text that is made of a template can be what a pattern takes. */
final class PatternFit {
  private static final String LINE_END = "\n";

  private final Subject subject;
  private final Scope scope;
  private final Text what;
  private final String pattern;

  /**
   * Of a value that has to match.
   *
   * @param what it is, such as {@code the input "name"}
   */
  PatternFit(Subject subject, Scope scope, Text what, String pattern) {
    this.subject = subject;
    this.scope = scope;
    this.what = what;
    this.pattern = pattern;
  }

  /** Adds a problem if the text never matches, or not for a value that a parameter surely takes. */
  void check(Scalar scalar) {
    TemplateText template = TemplateText.parse(scalar.text());
    if (!PartlyFixedText.canMatch(pattern, template)) {
      boolean lineEnd =
          scalar.text().endsWith(LINE_END)
              && PartlyFixedText.canMatch(
                  pattern, TemplateText.parse(scalar.text().stripTrailing()));
      Problem problem =
          Problem.error(
              RunbookError.INPUT_INVALID,
              scalar.place(),
              lineEnd
                  ? Text.of("input.line-end", what)
                  : Text.of("input.never-matches", what, VisibleText.of(scalar.text()), pattern));
      subject.add(lineEnd ? problem.withHint(withoutLineEnd()) : problem);
      return;
    }
    parameter(template).ifPresent(parameter -> values(scalar, template, parameter));
  }

  /** How a block is written without the line end that YAML adds to it. */
  static Text withoutLineEnd() {
    return Text.of("input.line-end.hint");
  }

  /** The parameter whose value alone decides the text. */
  private Optional<Parameter> parameter(TemplateText template) {
    List<String> codes =
        template.parts().stream()
            .filter(TemplateText.Code.class::isInstance)
            .map(part -> ((TemplateText.Code) part).text().strip())
            .distinct()
            .toList();
    return codes.size() != 1
        ? Optional.empty()
        : subject.parameters(scope.frame()).stream()
            .filter(parameter -> codes.getFirst().equals("params." + parameter.name()))
            .findFirst();
  }

  private void values(Scalar scalar, TemplateText template, Parameter parameter) {
    List<Object> values =
        parameter.choices().isEmpty()
            ? parameter.defaultValue().stream().toList()
            : parameter.choices();
    for (Object value : values) {
      if (value instanceof String text) {
        StringBuilder whole = new StringBuilder();
        for (TemplateText.Part part : template.parts()) {
          whole.append(part instanceof TemplateText.Literal literal ? literal.text() : text);
        }
        if (!WholeMatch.fits(pattern, whole.toString())) {
          subject.warning(
              RunbookError.INPUT_INVALID,
              scalar.place(),
              Text.of(
                  "input.parameter-does-not-match", what, whole, parameter.name(), text, pattern),
              parameter.choices().isEmpty()
                  ? Text.of("input.default.hint", parameter.name())
                  : Text.of("input.choice.hint"));
          return;
        }
      }
    }
  }
}
