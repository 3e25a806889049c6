package dev.tasuki.catalogue.masking;

import dev.tasuki.values.altered.AlterationLog;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts of one text that must not be shown. */
public final class SecretSpans {
  /** A mark that is there already, or a reference to a value that stands elsewhere. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "\\*+|\\(hidden.*|(?i:[\\[<]?(?:secret|redacted|filtered|hidden|masked)[]>])"
              + "|\\$[{(][A-Za-z_][\\w.]*[})]?|\\$[A-Z][A-Z_]*[0-9]?|\\{\\{.*|%s");

  private final String text;
  private final WordSearch search;
  private final BitSet secret = new BitSet();

  public SecretSpans(String text) {
    this.text = text;
    this.search = new WordSearch(text);
  }

  /** Whether the text has one of these words, in any case. */
  boolean mentions(List<String> words) {
    for (String word : words) {
      if (search.finds(word)) {
        return true;
      }
    }
    return false;
  }

  String text() {
    return text;
  }

  void add(int start, int end) {
    if (start < end && !isPlaceholder(start, end)) {
      secret.set(start, end);
    }
  }

  private boolean isPlaceholder(int start, int end) {
    // A rule that ends at a bracket leaves it out, and may leave the opening one out too.
    int from = text.startsWith("[", start - 1) ? start - 1 : start;
    return PLACEHOLDER.matcher(text).region(start, end).matches()
        || (text.startsWith("]", end) && PLACEHOLDER.matcher(text).region(from, end + 1).matches());
  }

  /** Adds each occurrence of a value that is known to be secret. It must not be empty. */
  public void addExactly(String value) {
    for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
      secret.set(at, at + value.length());
    }
  }

  /** Adds the group {@code secret} of each match. */
  void addAll(Pattern pattern) {
    Matcher found = pattern.matcher(text);
    while (found.find()) {
      add(found.start("secret"), found.end("secret"));
    }
  }

  /** Adds each match of a team's pattern; only its first group, if that took part. */
  public void addAll(com.google.re2j.Pattern pattern) {
    com.google.re2j.Matcher found = pattern.matcher(text);
    while (found.find()) {
      int group = found.groupCount() > 0 && found.start(1) >= 0 ? 1 : 0;
      add(found.start(group), found.end(group));
    }
  }

  /** Adds the secrets of a decoded text, given the position here of each of its characters. */
  void addDecoded(SecretSpans decoded, int[] origins) {
    decoded.secret.stream().forEach(at -> secret.set(origins[at], origins[at + 1]));
  }

  boolean any() {
    return !secret.isEmpty();
  }

  /** Whether a secret begins at this position, or includes it. */
  public boolean covers(int position) {
    return secret.get(position);
  }

  /** Returns a range of the text, with {@code mask} applied to each secret. */
  public String replaced(int from, int to, UnaryOperator<String> mask) {
    StringBuilder shown = new StringBuilder();
    int at = from;
    int start = secret.nextSetBit(at);
    while (start >= 0 && start < to && at < to) {
      int end = Math.min(secret.nextClearBit(start), to);
      String found = text.substring(start, end);
      String mark = mask.apply(found);
      shown.append(text, at, start).append(mark.equals(found) ? mark : AlterationLog.masked(mark));
      at = end;
      start = secret.nextSetBit(at);
    }
    return shown.append(text, at, to).toString();
  }
}
