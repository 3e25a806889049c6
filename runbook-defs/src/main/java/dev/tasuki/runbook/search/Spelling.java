package dev.tasuki.runbook.search;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Corrects typing errors, by the English words that the runbooks have. */
final class Spelling {
  private static final Pattern WORD = Pattern.compile("[a-z]+");

  /** A shorter word is one error away from too many others. */
  private static final int SHORTEST = 5;

  private static final int LONGEST = 40;

  private final List<IndexedRunbook> runbooks;

  Spelling(List<IndexedRunbook> runbooks) {
    this.runbooks = runbooks;
  }

  /**
   * The word that is one error away and that most runbooks have. As in any search, it may be the
   * beginning of a longer word. A word that some runbook has stays as it is.
   */
  String corrected(String typed) {
    String word = SearchText.of(typed);
    if (word.length() < SHORTEST
        || word.length() > LONGEST
        || !WORD.matcher(word).matches()
        || isKnown(word)) {
      return typed;
    }
    Map<String, Integer> counts = new TreeMap<>();
    for (IndexedRunbook runbook : runbooks) {
      WORD.matcher(runbook.text())
          .results()
          .map(MatchResult::group)
          .flatMap(known -> meant(word, known).stream())
          .distinct()
          .forEach(one -> counts.merge(one, 1, Integer::sum));
    }
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(typed);
  }

  private boolean isKnown(String word) {
    return runbooks.stream().anyMatch(one -> one.text().contains(word));
  }

  /** The longest beginning of a known word that is one error away. */
  private static Optional<String> meant(String typed, String known) {
    for (int length = Math.min(known.length(), typed.length() + 1);
        length >= typed.length() - 1;
        length--) {
      String beginning = known.substring(0, length);
      boolean whole = length == known.length();
      // A short beginning would fit by chance.
      if ((whole || length > SHORTEST + 1) && isOneErrorAway(typed, beginning)) {
        return Optional.of(beginning);
      }
    }
    return Optional.empty();
  }

  /** One letter is missing, added or wrong, or two are swapped. The first is taken to be right. */
  private static boolean isOneErrorAway(String typed, String word) {
    int at = Arrays.mismatch(typed.toCharArray(), word.toCharArray());
    if (at <= 0) {
      return false;
    }
    String one = typed.substring(at);
    String other = word.substring(at);
    if (one.length() != other.length()) {
      return one.length() > other.length()
          ? one.substring(1).equals(other)
          : other.substring(1).equals(one);
    }
    return one.substring(1).equals(other.substring(1))
        || (one.charAt(0) == other.charAt(1)
            && one.charAt(1) == other.charAt(0)
            && one.substring(2).equals(other.substring(2)));
  }
}
