package dev.tasuki.activities.kubernetes.view;

import dev.tasuki.catalogue.answer.Masks;
import java.util.regex.Pattern;

/** Masks credentials in a command line, where one may follow its flag. */
public final class CommandLines {
  private static final Pattern FLAG =
      Pattern.compile("(?i)(-\\S{0,40}(?:pass|token|secret|key)[a-z]{0,10}\\s{1,4})[^-\\s]\\S*");

  private CommandLines() {}

  public static String masked(String line) {
    return FLAG.matcher(Masks.over(line)).replaceAll("$1***");
  }
}
