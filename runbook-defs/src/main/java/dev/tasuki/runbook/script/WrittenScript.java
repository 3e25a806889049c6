package dev.tasuki.runbook.script;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runs.view.asked.ShownScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the script of a step from a checked or pinned definition. */
public final class WrittenScript {
  private WrittenScript() {}

  /**
   * The code that the worker will be asked to run; empty if the action runs no script.
   *
   * @param with the inputs as the definition holds them, with their templates
   */
  public static Optional<ScriptCode> of(String action, Map<String, ?> with) {
    if (!ScriptRules.applyTo(action)) {
      return Optional.empty();
    }
    return text(with, "script")
        .map(script ->
            new ScriptCode(
                script,
                text(with, "interpreter"),
                text(with, "probe"),
                ScriptCode.variables(names(with, "env"), names(with, RunScript.FILES)),
                names(with, "secrets")));
  }

  /**
   * A script's inputs as users are shown them beforehand, each variable by itself.
   *
   * @param known gives the value of a template, if that is known already
   */
  public static SortedMap<String, Object> shown(
      Map<?, ?> with, Function<String, Optional<Object>> known) {
    SortedMap<String, Object> shown = new TreeMap<>();
    with.forEach((name, written) ->
        shown.put(
            name.toString(),
            switch (written) {
              case Map<?, ?> variables -> shown(variables, known);
              case String text ->
                  TemplateText.parse(text)
                      .literal()
                      .map(Object.class::cast)
                      .or(() -> known.apply(text))
                      .orElseGet(() -> ShownScript.pending(text));
              default -> written;
            }));
    return shown;
  }

  private static Optional<String> text(Map<String, ?> with, String input) {
    return with.get(input) instanceof String text
        ? TemplateText.parse(text).literal()
        : Optional.empty();
  }

  private static List<String> names(Map<String, ?> with, String input) {
    return with.get(input) instanceof Map<?, ?> map
        ? map.keySet().stream().map(Object::toString).toList()
        : List.of();
  }
}
