package dev.tasuki.catalogue.masking;

import java.util.Locale;

/**
 * Looks for many words in one text, in any case. A word is searched for only if each of its pairs
 * of characters may be there.
 */
final class WordSearch {
  private static final int BUCKETS = 1_024;

  private final String lowerCase;
  private final boolean[] pairs = new boolean[BUCKETS];

  WordSearch(String text) {
    lowerCase = text.toLowerCase(Locale.ROOT);
    for (int at = 1; at < lowerCase.length(); at++) {
      pairs[bucket(lowerCase, at)] = true;
    }
  }

  /** The word is in lower case. */
  boolean finds(String word) {
    for (int at = 1; at < word.length(); at++) {
      if (!pairs[bucket(word, at)]) {
        return false;
      }
    }
    return lowerCase.contains(word);
  }

  private static int bucket(String text, int second) {
    return (text.charAt(second - 1) * 31 + text.charAt(second)) % BUCKETS;
  }
}
