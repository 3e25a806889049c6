package dev.tasuki.runbook.script;

import dev.tasuki.catalogue.script.CalledFiles;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runs.view.asked.ShownScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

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
                names(with, "secrets"),
                ScriptFolder.among(with).map(ScriptFolder::content)));
  }

  /**
   * The files that the step's script calls; empty if the action runs no script.
   *
   * @param isKnown says whether a variable's template has its value when approval is requested
   */
  public static Optional<CalledFiles> calledFiles(
      String action, Map<String, ?> with, Predicate<String> isKnown) {
    Map<String, String> env = new TreeMap<>();
    if (with.get("env") instanceof Map<?, ?> variables) {
      variables.forEach((name, value) -> {
        String written = value.toString();
        TemplateText.parse(written)
            .literal()
            .or(() -> Optional.of(written).filter(isKnown).map(WrittenScript::placeholder))
            .ifPresent(it -> env.put(name.toString(), it));
      });
    }
    return of(action, with).map(code -> CalledFiles.of(code, env));
  }

  /** Leaves out of {@link #shown} inputs what is not known yet. */
  public static SortedMap<String, Object> known(Map<?, ?> shown) {
    SortedMap<String, Object> known = new TreeMap<>();
    shown.forEach((name, value) -> {
      if (ShownScript.templateOf(value).isEmpty()) {
        known.put(name.toString(), value instanceof Map<?, ?> inner ? known(inner) : value);
      }
    });
    return known;
  }

  /** A path in place of the unknown value, such as {@code /<params.dir>}. */
  private static String placeholder(String template) {
    return template.replaceFirst("^\\$", "/\\$").replace("${", "<").replace('}', '>');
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
