package dev.tasuki.activities.git;

import dev.tasuki.activities.outbound.OutsideText;
import java.util.regex.Pattern;

/** Hashes as Git abbreviates them. */
public final class ShortHash {
  private static final Pattern HASH = Pattern.compile("\\b([0-9a-f]{7})[0-9a-f]{5,33}\\b");

  private ShortHash() {}

  /** Of one revision or several. The version of a chart stays as it is. */
  public static String of(String revisions) {
    return OutsideText.line(HASH.matcher(revisions).replaceAll("$1"), 100);
  }
}
