package dev.tasuki.configuration.targets;

import com.google.re2j.Pattern;

/** Patterns in which {@code *} stands for any text. */
public final class Wildcards {
  private Wildcards() {}

  /** Whatever the case, as IAM compares names. */
  public static boolean fits(String pattern, String text) {
    return Pattern.matches("(?is)" + Pattern.quote(pattern).replace("\\*", ".*"), text);
  }
}
