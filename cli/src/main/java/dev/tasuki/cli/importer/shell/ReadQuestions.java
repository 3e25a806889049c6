package dev.tasuki.cli.importer.shell;

import java.util.regex.Pattern;

/** A script has no terminal, so what it would ask with {@code read -p} becomes a parameter. */
public final class ReadQuestions {
  private static final Pattern READ =
      Pattern.compile(
          "(?m)(?<=^|^\\h{1,20})read((?:\\h+-[rse]+)*\\h+-[rse]*p)\\h+_+(?:\\h+-r)?\\h+([A-Za-z]\\w*)\\h*$");

  private ReadQuestions() {}

  public static String asPlaceholders(String text) {
    return CommandWrappers.replaced(
        text,
        READ,
        found ->
            found.group(2)
                + "=<"
                + found.group(2)
                + (found.group(1).contains("s") ? " secret>" : ">"));
  }
}
