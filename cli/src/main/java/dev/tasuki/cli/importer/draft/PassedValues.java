package dev.tasuki.cli.importer.draft;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values that steps offer to later ones. Once the draft is complete, a script writes those that
 * are read, and a value from a step that may be skipped falls back on the one before it.
 */
public final class PassedValues {
  private static final Pattern REFERENCE =
      Pattern.compile("\\bsteps\\.(\\w+)(?:\\.\\w+)+(\\?(?=" + DraftText.CLOSE + "))?");

  /** A shell variable that a script writes to an output if it is read. */
  private record Output(String name, String variable, String type) {}

  private final Map<String, Output> outputs = new HashMap<>();
  private final Map<String, Optional<String>> fallbacks = new HashMap<>();
  private final Map<String, DraftStep> steps = new HashMap<>();

  /** The conditions under which each step runs, by its id. */
  private final Map<String, List<Object>> conditions = new HashMap<>();

  private final Map<String, Map<String, Output>> read = new LinkedHashMap<>();
  private final Draft draft;

  PassedValues(Draft draft) {
    this.draft = draft;
  }

  /** The text that stands for what a shell variable holds at the end of a script. */
  public String offer(DraftScript script, String name, String variable, String type) {
    String expression = "steps." + script.id() + ".outputs." + name;
    outputs.put(expression, new Output(name, variable, type));
    return draft.parameters().typed(expression, type);
  }

  /** Sets the value to use if the step that produces this one is skipped. */
  public void fallBack(String value, Optional<String> before) {
    DraftText.whole(value)
        .filter(one -> one.startsWith("steps."))
        .ifPresent(one -> fallbacks.putIfAbsent(one, before));
  }

  /** The value, or an empty text if the step that produces it was skipped. */
  public String orEmpty(String value) {
    return DraftText.whole(value)
        .filter(
            one -> fallbacks.containsKey(one) && draft.parameters().typeOf(value).equals("string"))
        .map(one -> DraftText.of(one + "?"))
        .orElse(value);
  }

  /** Adds the outputs and fallbacks to the steps. Call it once the draft is complete. */
  void link(List<DraftStep> all) {
    walk(all, List.of());
    read.forEach((id, names) -> write(requireNonNull(steps.get(id)), List.copyOf(names.values())));
  }

  private void walk(Object tree, List<Object> under) {
    if (tree instanceof List<?> list) {
      list.forEach(one -> walk(one, under));
    } else if (tree instanceof DraftStep step) {
      List<Object> own = inside(step.keys, under);
      for (String key : List.of("with", "target")) {
        step.keys.computeIfPresent(key, (_, value) -> linked(value, step, own));
      }
      steps.put(step.id(), step);
      conditions.put(step.id(), own);
      step.keys.values().forEach(one -> walk(one, own));
    } else if (tree instanceof Map<?, ?> map) {
      List<Object> own = inside(map, under);
      map.values().forEach(one -> walk(one, own));
    }
  }

  private static List<Object> inside(Map<?, ?> keys, List<Object> under) {
    List<Object> own = new ArrayList<>(under);
    if (keys.get("when") instanceof DraftStep.Condition condition) {
      own.add(condition);
    }
    return own;
  }

  private Object linked(Object tree, DraftStep reader, List<Object> under) {
    return switch (tree) {
      case Map<?, ?> map -> {
        Map<Object, Object> copy = new LinkedHashMap<>();
        map.forEach((name, value) -> copy.put(name, linked(value, reader, under)));
        yield copy;
      }
      case List<?> list -> list.stream().map(one -> linked(one, reader, under)).toList();
      case String text when !DraftText.isConstant(text) -> unwrapped(text, reader, under);
      default -> tree;
    };
  }

  private String unwrapped(String text, DraftStep reader, List<Object> under) {
    return REFERENCE
        .matcher(text)
        .replaceAll(
            found -> {
              boolean mayBeEmpty = found.group(2) != null;
              String value = found.group().replace("?", "");
              Output output = outputs.get(value);
              if (output != null && steps.containsKey(found.group(1))) {
                read.computeIfAbsent(found.group(1), _ -> new LinkedHashMap<>())
                    .put(output.name(), output);
              }
              Optional<String> before = fallbacks.get(value);
              if (before == null
                  || under.containsAll(conditions.getOrDefault(found.group(1), List.of()))) {
                return value;
              }
              if (before.isEmpty() && mayBeEmpty) {
                return value + ".orValue(\"\")";
              }
              if (before.isEmpty()) {
                reader.decide(draft.text("draft.todo.skipped", found.group(1)));
                return value + ".value()";
              }
              String other =
                  DraftText.whole(before.get()).orElseGet(() -> DraftText.expression(before.get()));
              return Matcher.quoteReplacement(
                  value + ".orValue(" + unwrapped(other, reader, under) + ")");
            });
  }

  /** A script that may end early, or goes on after a failure, writes its outputs in a trap. */
  private static void write(DraftStep step, List<Output> wanted) {
    Map<String, Object> with = step.with();
    String script = ((DraftStep.Verbatim) requireNonNull(with.remove("script"))).text();
    Map<String, Object> declared = new LinkedHashMap<>();
    List<String> lines = new ArrayList<>();
    for (Output one : wanted) {
      declared.put(one.name(), one.type());
      lines.add(
          "printf '%s<<TASUKI_END\\n%%s\\nTASUKI_END\\n' \"${%s-}\" >> \"$TASUKI_OUTPUT\""
              .formatted(one.name(), one.variable()));
    }
    String writes = String.join("\n", lines);
    boolean reachesEnd =
        script.startsWith("set -e") && !script.matches("(?s).*\\bexit\\b(?!\\h+[1-9]).*");
    if (reachesEnd || script.contains("trap ")) {
      script += "\n" + writes;
    } else {
      int at = script.startsWith("#!") ? script.indexOf('\n') + 1 : 0;
      String trap = "write_outputs() {\n" + writes.indent(2) + "}\ntrap write_outputs EXIT\n";
      script = script.substring(0, at) + trap + script.substring(at);
    }
    with.put("outputs", declared);
    with.put("script", new DraftStep.Verbatim(script));
    step.set("with", with);
  }
}
