package dev.tasuki.catalogue.masking;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A pattern with the group {@code secret}, and the words by which most texts are spared the search.
 * Searching a megabyte for every pattern takes a second, and a list may have sixteen.
 *
 * @param words in lower case; every match has one of them
 */
record SecretForm(List<String> words, Pattern pattern) {
  /** The words are separated by spaces. */
  static SecretForm of(String words, String pattern) {
    return new SecretForm(List.of(words.split(" ", -1)), Pattern.compile(pattern));
  }

  void find(SecretSpans spans) {
    if (spans.mentions(words)) {
      spans.addAll(pattern);
    }
  }
}
