package dev.tasuki.incidents.model;

import java.util.regex.Pattern;

/**
 * The id of a restricted incident or run says that it is one, so that logs and the codec can leave
 * it out without asking anybody. The {@code logback.xml} of worker and starter has the same
 * pattern.
 */
public final class RestrictedIds {
  /** Begins the last part of a restricted run's id; no other run's has this character. */
  public static final char RUN_MARK = '0';

  private static final Pattern ANY =
      Pattern.compile("(?i)INC-[0-9]{4}-R[0-9]|(:|%3A)0[a-z2-7]{9}(?![a-z0-9])");

  private RestrictedIds() {}

  /** Whether a text names a restricted incident or run. */
  public static boolean areIn(String text) {
    return ANY.matcher(text).find();
  }
}
