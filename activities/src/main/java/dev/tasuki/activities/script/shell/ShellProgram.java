package dev.tasuki.activities.script.shell;

import dev.tasuki.values.message.ResourceText;
import java.time.Duration;
import java.util.stream.Collectors;

/** Builds a program for {@code sh} from functions, variables and commands. */
public final class ShellProgram {
  /** Twice what dash reads at once. */
  private static final int PADDING = 16 * 1024;

  private final StringBuilder text = new StringBuilder();
  private String data = "";

  public ShellProgram(String... functions) {
    for (String part : functions) {
      add(part);
    }
  }

  /** Reads a file of shell functions, without its comments and indentation. */
  public static String resource(Class<?> beside, String name) {
    return ResourceText.of(beside, name)
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .collect(Collectors.joining("\n"));
  }

  /** Makes one word of a value, in which the shell expands nothing. */
  public static String quote(String value) {
    return "'" + value.replace("'", "'\\''") + "'";
  }

  public ShellProgram set(String variable, String value) {
    return add(variable + "=" + quote(value));
  }

  public ShellProgram set(String variable, long value) {
    return set(variable, Long.toString(value));
  }

  /** Sets a time in hundredths of a second, the unit of {@code /proc/uptime}. */
  ShellProgram set(String variable, Duration value) {
    return set(variable, value.toMillis() / 10);
  }

  /**
   * Like {@link #set}, for one large value of ASCII. bash reads its program from a pipe byte by
   * byte, so the value follows the program. Other shells read ahead, but not beyond the padding.
   */
  ShellProgram setLarge(String variable, String value) {
    if (value.length() < PADDING) {
      return set(variable, value);
    }
    data = "#".repeat(PADDING) + "\n" + value;
    // Another shell reads, because bash seeks back at a fork if its program is a file.
    return add("%s=$(sh -c 'read -r _ && exec head -c %d' <&5)".formatted(variable, value.length()))
        .add("[ \"${#%s}\" = %d ] || exit 2".formatted(variable, value.length()));
  }

  public ShellProgram add(String command) {
    text.append(command).append('\n');
    return this;
  }

  /**
   * Returns the program as one compound command. A shell parses all of it before it runs any, so a
   * program that is cut short does nothing. Options that a profile has exported are switched off.
   */
  public String text() {
    String keptInput = data.isEmpty() ? "" : "5<&0 ";
    return "{ {\nset +aefuvxC\n" + text + "} " + keptInput + "</dev/null; exit; }\n" + data;
  }
}
