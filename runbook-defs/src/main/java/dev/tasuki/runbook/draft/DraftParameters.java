package dev.tasuki.runbook.draft;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The parameters of a draft, and the types of the other values that its steps read. */
public final class DraftParameters {
  private static final Pattern RESERVED =
      Pattern.compile(
          "as|break|const|continue|else|false|for|function|if|import|in|let|loop|null|package"
              + "|return|true|var|void|while|params|steps|state|vars|run|target|alert|result|input"
              + "|now|failure");

  final Map<String, Map<String, Object>> byName = new LinkedHashMap<>();

  /** The parameters that are written even if no step reads them. */
  final Set<String> always = new HashSet<>();

  private final Map<String, String> names = new HashMap<>();
  private final Map<String, String> types = new HashMap<>();

  /** A name that expressions can read and that is not taken. */
  public static String free(String wanted, String otherwise, Set<String> taken) {
    String camel = DraftText.camel(wanted);
    String base = camel.isEmpty() ? otherwise : camel;
    String first = RESERVED.matcher(base).matches() ? base + "Name" : base;
    String name = first;
    for (int i = 2; taken.contains(name); i++) {
      name = first + i;
    }
    return name;
  }

  /**
   * The text that stands for a parameter, which is declared when it is first asked for.
   *
   * @param identity the same for all spellings of one thing
   */
  public String declare(String identity, String wantedName, Map<String, Object> definition) {
    String name = names.computeIfAbsent(identity, _ -> free(wantedName, "value", byName.keySet()));
    byName.putIfAbsent(name, new LinkedHashMap<>(definition));
    return typed("params." + name, String.valueOf(definition.get("type")));
  }

  /** Declares a parameter that callers rely on, so that it keeps its type. Returns its name. */
  public String declareAlways(String identity, String wantedName, Map<String, Object> definition) {
    String expression = DraftText.whole(declare(identity, wantedName, definition)).orElseThrow();
    String name = expression.substring("params.".length());
    always.add(name);
    return name;
  }

  /**
   * Those of {@link #declareAlways} for which a start must give a value, with their definitions.
   */
  public Map<String, Map<String, Object>> required() {
    Map<String, Map<String, Object>> required = new LinkedHashMap<>(byName);
    required.keySet().retainAll(always);
    required.values().removeIf(one -> one.containsKey("default") || one.containsKey("optional"));
    return required;
  }

  /** Keeps the parameters that these steps read, as {@link #declareAlways} does. */
  public void keepThoseOf(List<DraftStep> steps) {
    DraftYaml written = new DraftYaml();
    written.entry("", "steps", steps);
    byName.keySet().stream()
        .filter(
            name -> Pattern.compile("\\bparams\\." + name + "\\b").matcher(written.text()).find())
        .forEach(always::add);
  }

  /** The text that stands for an expression of this type, in the words of parameters. */
  public String typed(String expression, String type) {
    types.putIfAbsent(expression, type);
    return DraftText.of(expression);
  }

  /** Of a text: {@code string}, unless it is one expression of another type. */
  public String typeOf(String text) {
    return DraftText.whole(text).map(types::get).orElse("string");
  }

  /** A whole number, or the expression that gives it. */
  public Object number(String text) {
    if (text.matches("-?[0-9]{1,18}")) {
      return Long.parseLong(text);
    }
    String expression =
        DraftText.whole(text)
            .orElseThrow(() -> new NotUnderstoodException("draft.why.number", text));
    return typeOf(text).equals("int") ? text : DraftText.of("int(" + expression + ")");
  }
}
