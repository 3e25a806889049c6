package dev.tasuki.runbook.draft.shell;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the places in a command where a document expects its reader to write a value. */
public final class PlaceholderSyntax {
  public static final Pattern PATTERN =
      Pattern.compile(
          "(?<!<)<<?([\\p{L}_][^<>|&;$'\"=`\\n]{0,60})(?<!\\s)>>?"
              + "|\\{\\{\\s*(?!end\\b|else\\b)(?:\\$labels\\.)?((?!range\\h|json\\h|if\\h|index\\h)[\\p{L}_][\\p{L}\\w\\h-]{0,60}?)\\s*}}"
              + "|(?<!\\S)[\\[{](?![A-Z]-[A-Z]])([A-Z][A-Z0-9_-]{2,60}|(?<=\\[)[a-z]{3}[a-z_-]{1,57})[\\]}](?!\\S)"
              + "|【([^【】\\n]{1,60})】"
              + "|\\$\\{([a-z]++(?:-[a-z]++)++)}");

  /**
   * Also matches the looser forms that are placeholders only outside of quotes: any text in angle
   * brackets, and one word in braces.
   */
  public static final Pattern IN_SCRIPT =
      Pattern.compile(
          PATTERN.pattern()
              + "|(?<![<\\d])<([^\\s<>(&][^<>\\n]{0,100})(?<![\\s=-]|\\s\\d)>"
              + "|(?<![$@%^{\\\\]|-I|-I\\h|jq\\h)\\{([a-z][a-z_-]{2,60})}");

  private PlaceholderSyntax() {}

  public static String name(MatchResult found) {
    int group = 1;
    while (found.group(group) == null) {
      group++;
    }
    return found.group(group);
  }

  /** Whether a match of {@link #IN_SCRIPT} is a placeholder only outside of quotes. */
  public static boolean isOnlyInCode(MatchResult found) {
    return !PATTERN.matcher(found.group()).matches();
  }

  /** The text with as many {@code _} in place of each placeholder. */
  public static String hidden(String text) {
    return IN_SCRIPT.matcher(text).replaceAll(found -> "_".repeat(found.group().length()));
  }
}
