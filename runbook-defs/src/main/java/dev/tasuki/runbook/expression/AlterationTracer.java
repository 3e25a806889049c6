package dev.tasuki.runbook.expression;

import static dev.tasuki.values.altered.Alterations.NONE;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.altered.Approximations;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;

/**
 * Works out which parts of an expression's value come from altered parts of its variables. It
 * follows the actual values, so a real field beside a masked one stays usable.
 *
 * @param altered the alterations of the variables, by their names
 * @param ahead whether the expression is traced before its step runs. A choice among items that
 *     cannot be made yet then counts as real; otherwise it counts as any of the items
 * @param approximate whether the variables can have something that {@link Approximations} observes
 */
public record AlterationTracer(
    Bindings bindings, Alterations altered, boolean ahead, boolean approximate) {
  /** Whether a definition may call {@code json}, which can find anything in a text. */
  public static boolean parsesJson(Object definition) {
    return Json.write(definition).contains("json(");
  }

  /** Traces an {@link Expression}, or a JSON tree of expressions and templates. */
  public Alterations of(Object tree) {
    return switch (tree) {
      case Expression expression -> ofCode(expression.text());
      case String template -> ofTemplate(TemplateText.parse(template));
      case Map<?, ?> entries -> ofEntries(entries);
      case List<?> items -> ofItems(items);
      default -> NONE;
    };
  }

  private Alterations ofCode(String text) {
    Alterations read =
        TraceScope.readBy(References.of(text), altered).none()
            ? NONE
            : TraceScope.trace(text, this);
    return approximate ? read.and(ofApproximation(text)) : read;
  }

  private Alterations ofApproximation(String text) {
    try {
      return Approximations.in(() -> Expressions.evaluate(new Expression(text), bindings))
          .map(kind -> Alterations.ofField(text.strip(), kind))
          .orElse(NONE);
    } catch (RunbookException e) {
      // It needs a step that has not run, or it fails. Its step reports that when it runs.
      return NONE;
    }
  }

  private Alterations ofTemplate(TemplateText template) {
    Alterations all = NONE;
    for (TemplateText.Part part : template.parts()) {
      if (part instanceof TemplateText.Code code) {
        all = all.and(ofCode(code.text()));
      }
    }
    return template.single().isPresent() ? all : all.derived();
  }

  private Alterations ofEntries(Map<?, ?> entries) {
    Alterations all = NONE;
    for (Map.Entry<?, ?> entry : entries.entrySet()) {
      String key = String.valueOf(entry.getKey());
      String name = key.contains("${") ? Alterations.EVERY : key;
      all = all.and(of(key).derived()).and(of(entry.getValue()).under(name));
    }
    return all;
  }

  /** Rendering leaves absent items out, so an item can move to any earlier position. */
  private Alterations ofItems(List<?> items) {
    return Alterations.ofItems(items.stream().map(this::of).toList())
        .anyPart()
        .under(Alterations.EVERY);
  }
}
