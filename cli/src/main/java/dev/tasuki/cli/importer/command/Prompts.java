package dev.tasuki.cli.importer.command;

import java.util.regex.Pattern;

/** A script has no terminal, so what it would ask with {@code read -p} becomes a parameter. */
final class Prompts {
  private static final Pattern READ =
      Pattern.compile(
          "(?m)(?<=^|^\\h{1,20})read((?:\\h+-[rse]+)*\\h+-[rse]*p)\\h+_+(?:\\h+-r)?\\h+([A-Za-z]\\w*)\\h*$");

  private Prompts() {}

  static String asPlaceholders(String text) {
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
