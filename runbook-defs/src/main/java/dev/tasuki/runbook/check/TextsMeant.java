package dev.tasuki.runbook.check;

import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.script.LiteralInputs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text that looks like an expression, where a template was probably meant: a warning. */
final class TextsMeant implements Rule {
  private static final Pattern LOOKS =
      Pattern.compile("\\b(?:params|steps|state|vars|target|alert|run)\\.[a-z][A-Za-z0-9]*");
  private static final Set<String> EXPRESSIONS =
      Set.of("when", "until", "give-up", "assert", "in", "happened", "set", "keep", "outputs");

  /** The keys to skip. They hold steps, which are checked separately, or identifiers. */
  private static final Set<String> PASSED =
      Set.of("steps", "undo", "parallel", "choose", "otherwise", "finally", "action", "id", "as");

  @Override
  public void check(Subject subject) {
    for (PlacedStep placed : subject.written()) {
      part(subject, subject.sources().node(placed.step()));
    }
    for (Trigger trigger : subject.definition().triggers()) {
      part(subject, subject.sources().node(trigger));
    }
  }

  private static void part(Subject subject, Optional<YamlNode> node) {
    node.ifPresent(written -> texts(subject, written));
  }

  private static void texts(Subject subject, YamlNode node) {
    switch (node) {
      case Scalar scalar -> text(subject, scalar);
      case Listing list -> list.items().forEach(item -> texts(subject, item));
      case Mapping map ->
          map.entries().stream()
              .filter(entry -> !EXPRESSIONS.contains(entry.name()))
              .filter(entry -> !PASSED.contains(entry.name()))
              .forEach(entry -> texts(subject, withoutCode(map, entry)));
      case YamlNode.Nothing nothing -> {}
    }
  }

  private static YamlNode withoutCode(Mapping step, YamlNode.Entry entry) {
    if (entry.value() instanceof Mapping with
        && step.entry("action").map(YamlNode.Entry::value).orElse(null) instanceof Scalar action) {
      return new Mapping(
          with.place(),
          with.entries().stream()
              .filter(input -> !LiteralInputs.has(action.text(), input.name()))
              .toList());
    }
    return entry.value();
  }

  private static void text(Subject subject, Scalar scalar) {
    TemplateText template = TemplateText.parse(scalar.text());
    for (TemplateText.Part part : template.parts()) {
      if (part instanceof TemplateText.Literal literal) {
        Matcher matcher = LOOKS.matcher(literal.text());
        if (matcher.find()) {
          subject.add(
              Problem.warning(
                      RunbookError.LOOKS_LIKE_EXPRESSION,
                      scalar.placeOf(
                          Math.max(0, scalar.text().indexOf(matcher.group())),
                          matcher.group().length()),
                      Text.of("text.looks-like-expression", matcher.group()))
                  .withHint(Text.of("text.looks-like-expression.hint", matcher.group())));
          return;
        }
      }
    }
  }
}
