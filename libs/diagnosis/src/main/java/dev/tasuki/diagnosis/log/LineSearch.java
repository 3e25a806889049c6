package dev.tasuki.diagnosis.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A regular expression that is searched for in many lines. The JDK tries every alternative at every
 * position. This class remembers with which two characters a match can begin, and tries only there.
 * Thread-safe.
 */
public final class LineSearch {
  private static final int ASCII = 128;
  private static final byte UNKNOWN = 0;
  private static final byte POSSIBLE = 1;
  private static final byte IMPOSSIBLE = 2;

  private final Pattern pattern;

  /** It needs no lock, since all threads write the same value for a pair of characters. */
  private final byte[] beginnings = new byte[ASCII * ASCII];

  /**
   * The expression must not match an empty text. It may forbid text before a match, but not require
   * any.
   */
  public LineSearch(String expression) {
    pattern = Pattern.compile(expression);
    if (expression.contains("(?<=") || pattern.matcher("").matches()) {
      throw new IllegalArgumentException(
          "the expression has a positive lookbehind or matches an empty text: " + expression);
    }
  }

  public boolean isIn(String line) {
    return first(line).isPresent();
  }

  public Optional<MatchResult> first(String line) {
    return next(line, 0);
  }

  /** The matches that do not overlap, from left to right. */
  public List<MatchResult> all(String line) {
    List<MatchResult> matches = new ArrayList<>();
    Optional<MatchResult> match = first(line);
    while (match.isPresent()) {
      matches.add(match.get());
      match = next(line, match.get().end());
    }
    return matches;
  }

  Optional<MatchResult> next(String line, int from) {
    int start = candidate(line, from);
    if (start == line.length()) {
      return Optional.empty();
    }
    Matcher matcher = matcher(line);
    for (; start < line.length(); start = candidate(line, start + 1)) {
      if (matcher.region(start, line.length()).lookingAt()) {
        return Optional.of(matcher);
      }
    }
    return Optional.empty();
  }

  /** The next position at which a match may begin, or else the length of the line. */
  private int candidate(String line, int from) {
    int length = line.length();
    if (from == length) {
      return length;
    }
    char first = line.charAt(from);
    for (int at = from + 1; at < length; at++) {
      char second = line.charAt(at);
      if (first >= ASCII || second >= ASCII) {
        return at - 1;
      }
      int pair = first * ASCII + second;
      if (beginnings[pair] == UNKNOWN) {
        beginnings[pair] = canBeginWith(line.substring(at - 1, at + 1)) ? POSSIBLE : IMPOSSIBLE;
      }
      if (beginnings[pair] != IMPOSSIBLE) {
        return at - 1;
      }
      first = second;
    }
    return length - 1;
  }

  /** A word boundary depends on what precedes the pair, so it is also tried after a letter. */
  private boolean canBeginWith(String pair) {
    return matchesOrNeedsMore(matcher(pair))
        || matchesOrNeedsMore(matcher("a" + pair).region(1, 3));
  }

  @SuppressWarnings("JdkObsolete") // Only hitEnd says whether more text could still match.
  private static boolean matchesOrNeedsMore(Matcher matcher) {
    return matcher.lookingAt() || matcher.hitEnd();
  }

  private Matcher matcher(String text) {
    return pattern.matcher(text).useTransparentBounds(true).useAnchoringBounds(false);
  }
}
