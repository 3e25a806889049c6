package dev.tasuki.catalogue.script;

import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decides which names a script's variables and secrets may have. */
public final class VariableNames {
  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,127}");

  private static final Pattern RESERVED =
      Pattern.compile(
          ResourceText.of(VariableNames.class, "reserved-variables.txt")
              .lines()
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              .map(line -> line.strip().replace("*", ".*").replaceAll(" +", "|"))
              .collect(Collectors.joining("|")),
          Pattern.CASE_INSENSITIVE);

  private VariableNames() {}

  /** Why a step may not set this variable; empty if it may. */
  public static Optional<Text> refusal(String name) {
    if (!NAME.matcher(name).matches()) {
      return Optional.of(Text.of("script-step.variable.invalid", ScriptRules.shown(name)));
    }
    return RESERVED.matcher(name).matches()
        ? Optional.of(Text.of("script-step.variable.reserved", name))
        : Optional.empty();
  }
}
