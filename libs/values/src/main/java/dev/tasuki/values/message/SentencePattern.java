package dev.tasuki.values.message;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An English sentence with holes: {@code {0}} stands for any text, {@code {#0}} for a number.
 *
 * @param fixed what stands before, between and behind the holes; one more than holes
 * @param holes their digits, in the order of the sentence
 * @param numbers whether each of them holds a number only
 */
record SentencePattern(List<String> fixed, List<String> holes, List<Boolean> numbers) {
  private static final Pattern HOLE = Pattern.compile("\\{([+#]?)([0-9])}");

  static SentencePattern of(String sentence) {
    List<String> fixed = new ArrayList<>();
    List<String> holes = new ArrayList<>();
    List<Boolean> numbers = new ArrayList<>();
    Matcher hole = HOLE.matcher(sentence);
    int end = 0;
    while (hole.find()) {
      fixed.add(sentence.substring(end, hole.start()));
      numbers.add(hole.group(1).equals("#"));
      holes.add(hole.group(2));
      end = hole.end();
    }
    fixed.add(sentence.substring(end));
    return new SentencePattern(List.copyOf(fixed), List.copyOf(holes), List.copyOf(numbers));
  }

  /** How much the sentence says by itself. */
  int fixedLength() {
    return fixed.stream().mapToInt(String::length).sum();
  }

  /**
   * What fills the holes, each as short as it can be; empty if the text is another sentence. One
   * pass without going back, since a text may hold what a stranger wrote.
   */
  Optional<List<String>> parts(String text) {
    if (!text.startsWith(fixed.getFirst()) || !text.endsWith(fixed.getLast())) {
      return Optional.empty();
    }
    if (holes.isEmpty()) {
      return text.length() == fixed.getFirst().length() ? Optional.of(List.of()) : Optional.empty();
    }
    List<String> parts = new ArrayList<>();
    int at = fixed.getFirst().length();
    int end = text.length() - fixed.getLast().length();
    for (int hole = 0; hole < holes.size(); hole++) {
      int to = hole == holes.size() - 1 ? end : next(text, hole + 1, at + 1);
      if (to <= at || to > end || (numbers.get(hole) && !isNumber(text, at, to))) {
        return Optional.empty();
      }
      parts.add(text.substring(at, to));
      at = to + fixed.get(hole + 1).length();
    }
    return Optional.of(parts);
  }

  /** Where this fixed part stands next; before a number only where a digit follows. */
  private int next(String text, int part, int from) {
    String wanted = fixed.get(part);
    int at = text.indexOf(wanted, from);
    while (at >= 0 && numbers.get(part) && !isDigit(text, at + wanted.length())) {
      at = text.indexOf(wanted, at + 1);
    }
    return at;
  }

  private static boolean isNumber(String text, int from, int to) {
    for (int at = from; at < to; at++) {
      if (!isDigit(text, at)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isDigit(String text, int at) {
    return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
  }
}
