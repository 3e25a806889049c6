package dev.tasuki.runbook.expression;

import dev.tasuki.runbook.definition.Expression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Which variables expressions and templates name, by their syntax tree. Thread-safe. */
public final class References {
  private static final ExpressionCache<String, SortedSet<Reference>> KNOWN =
      new ExpressionCache<>(400_000);

  private References() {}

  /** Of one expression; none if it cannot be parsed. */
  public static SortedSet<Reference> of(String expression) {
    return KNOWN.get(expression, expression, References::read);
  }

  private static SortedSet<Reference> read(String expression) {
    return FieldPath.of(expression)
        .map(path -> Collections.unmodifiableSortedSet(new TreeSet<>(List.of(path.reference()))))
        .orElseGet(() -> CelEnvironment.parse(expression).references());
  }

  /** Of all templates and expressions in a JSON tree. */
  public static SortedSet<Reference> ofTemplates(Object jsonTree) {
    SortedSet<Reference> all = new TreeSet<>();
    expressionsIn(jsonTree).forEach(it -> all.addAll(of(it)));
    return all;
  }

  /** The texts of all expressions in a JSON tree, also of those in templates. */
  public static List<String> expressionsIn(Object jsonTree) {
    List<String> all = new ArrayList<>();
    switch (jsonTree) {
      case Expression expression -> all.add(expression.text());
      case String text -> {
        for (TemplateText.Part part : TemplateText.parse(text).parts()) {
          if (part instanceof TemplateText.Code code) {
            all.add(code.text());
          }
        }
      }
      case Map<?, ?> map ->
          map.forEach((key, value) -> {
            all.addAll(expressionsIn(key.toString()));
            all.addAll(expressionsIn(value));
          });
      case List<?> list -> list.forEach(item -> all.addAll(expressionsIn(item)));
      default -> {}
    }
    return all;
  }
}
