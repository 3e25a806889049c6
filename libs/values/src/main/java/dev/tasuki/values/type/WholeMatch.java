package dev.tasuki.values.type;

import com.google.re2j.Pattern;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Matches texts with patterns of RE2, which take longer to compile than to match. Thread-safe. */
public final class WholeMatch {
  private static final int MOST_PATTERNS = 200;
  private static final ConcurrentMap<String, Pattern> COMPILED = new ConcurrentHashMap<>();

  private WholeMatch() {}

  /**
   * Whether all of the text fits.
   *
   * @throws com.google.re2j.PatternSyntaxException when it is no pattern
   */
  public static boolean fits(String pattern, String text) {
    if (COMPILED.size() >= MOST_PATTERNS) {
      COMPILED.clear();
    }
    return COMPILED.computeIfAbsent(pattern, Pattern::compile).matches(text);
  }
}
