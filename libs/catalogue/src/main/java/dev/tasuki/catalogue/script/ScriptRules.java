package dev.tasuki.catalogue.script;

import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.type.VisibleText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rules for a script's inputs that their types and bounds do not express. {@code tasuki check}
 * and the worker both ask here.
 */
public final class ScriptRules {
  /** Linux refuses to start a program with a variable of 128 KiB. */
  private static final int MOST_VALUE_BYTES = 64 * 1024;

  private static final Pattern OUTPUT_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,62}");

  /**
   * A broken rule.
   *
   * @param path the input, followed by the key if it is about one entry
   */
  public record Violation(List<String> path, Text message) {}

  private final List<Violation> found = new ArrayList<>();

  private ScriptRules() {}

  /** Whether this action runs a script. */
  public static boolean applyTo(String action) {
    return action.equals(RunScript.NAME) || reads(action);
  }

  /** Whether this action runs a script that only reads. */
  public static boolean reads(String action) {
    return action.equals(ReadScript.NAME) || action.equals(PreviewScript.NAME);
  }

  /** Checks inputs as they are written or as they run. Values of a wrong type are skipped. */
  public static List<Violation> violations(Map<String, ?> with) {
    ScriptRules rules = new ScriptRules();
    for (String input : List.of("script", "probe")) {
      if (with.get(input) instanceof String text) {
        rules.code(input, text);
      }
    }
    Map<String, Object> env = entries(with, "env");
    env.forEach(rules::variable);
    entries(with, "secrets").keySet().forEach(name -> rules.secret(name, env.keySet()));
    Set<String> taken = new HashSet<>(env.keySet());
    taken.addAll(entries(with, "secrets").keySet());
    entries(with, RunScript.FILES).forEach((name, value) -> rules.file(name, value, taken));
    entries(with, "outputs").forEach(rules::output);
    if (with.get("exitCodes") instanceof List<?> codes) {
      codes.forEach(rules::exitCode);
    }
    return List.copyOf(rules.found);
  }

  /** Whether inputs, as they are written or as they run, give or declare a file. */
  public static boolean carriesFiles(Map<String, ?> with) {
    return !entries(with, RunScript.FILES).isEmpty() || returnsFiles(with);
  }

  public static boolean returnsFiles(Map<String, ?> with) {
    return DeclaredOutput.allOf(entries(with, "outputs")).values().stream()
        .anyMatch(output -> output.type().isFile());
  }

  /**
   * Whether two values of an input name the same variables. An absent input names none, and a
   * preview counts as one.
   */
  public static boolean sameNames(String input, Map<String, ?> one, Map<String, ?> other) {
    if (input.equals(RunScript.PREVIEW)) {
      return one.containsKey(input) == other.containsKey(input);
    }
    return entries(one, input).keySet().equals(entries(other, input).keySet());
  }

  private void code(String input, String text) {
    if (text.isBlank()) {
      add(Text.of("script-step.empty", input), input);
    } else if (text.indexOf(0) >= 0) {
      add(Text.of("script-step.nul", input), input);
    }
  }

  private void variable(String name, Object value) {
    VariableNames.refusal(name).ifPresent(why -> add(why, "env", name));
    String text = value.toString();
    if (text.indexOf(0) >= 0) {
      add(Text.of("script-step.nul", shown(name)), "env", name);
    } else if (text.getBytes(StandardCharsets.UTF_8).length > MOST_VALUE_BYTES) {
      add(Text.of("script-step.variable.too-long", shown(name), MOST_VALUE_BYTES), "env", name);
    }
  }

  private void secret(String name, Set<String> variables) {
    VariableNames.refusal(name).ifPresent(why -> add(why, "secrets", name));
    if (variables.contains(name)) {
      add(Text.of("script-step.variable.twice", shown(name)), "secrets", name);
    }
  }

  private void file(String name, Object value, Set<String> taken) {
    VariableNames.refusal(name).ifPresent(why -> add(why, RunScript.FILES, name));
    String text = value.toString();
    if (taken.contains(name)) {
      add(Text.of("script-step.files.twice", shown(name)), RunScript.FILES, name);
    } else if (!text.isEmpty() && !text.contains("${") && FileReference.parse(text).isEmpty()) {
      add(Text.of("script-step.files.no-file", shown(name), shown(text)), RunScript.FILES, name);
    }
  }

  private void output(String name, Object type) {
    if (!OUTPUT_NAME.matcher(name).matches()) {
      add(Text.of("script-step.output.name", shown(name)), "outputs", name);
    } else if (type.equals("optional secret")) {
      add(Text.of("script-step.output.optional-secret", name), "outputs", name);
    } else if (DeclaredOutput.parse(type.toString()).isEmpty()) {
      String types =
          Arrays.stream(DeclaredOutput.Type.values())
              .map(DeclaredOutput.Type::word)
              .collect(Collectors.joining(", "));
      add(Text.of("script-step.output.type", name, shown(type.toString()), types), "outputs", name);
    }
  }

  private void exitCode(Object code) {
    if (code instanceof Number number && (number.longValue() < 0 || number.longValue() > 255)) {
      add(Text.of("script-step.exit-code.range", number), "exitCodes");
    }
  }

  private void add(Text message, String... path) {
    found.add(new Violation(List.of(path), message));
  }

  private static Map<String, Object> entries(Map<String, ?> with, String input) {
    Map<String, Object> entries = new TreeMap<>();
    if (with.get(input) instanceof Map<?, ?> map) {
      map.forEach((name, value) -> entries.put(name.toString(), value));
      // The check of types refuses a null.
      entries.values().removeIf(Objects::isNull);
    }
    return entries;
  }

  static String shown(String text) {
    return ShortText.of(VisibleText.of(text), 80);
  }
}
