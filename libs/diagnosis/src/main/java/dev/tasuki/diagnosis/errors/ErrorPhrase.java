package dev.tasuki.diagnosis.errors;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Words that a line must have. Case does not count, and {@code *} stands for any text.
 *
 * @param parts in lower case, none of them empty
 */
record ErrorPhrase(List<String> parts, KnownError row) {

  ErrorPhrase {
    parts = List.copyOf(parts);
  }

  static ErrorPhrase of(String written, KnownError row) {
    return new ErrorPhrase(
        Stream.of(written.toLowerCase(Locale.ROOT).split("\\*", -1))
            .filter(part -> !part.isEmpty())
            .toList(),
        row);
  }

  int length() {
    return parts.stream().mapToInt(String::length).sum();
  }

  /**
   * A whole word that every matching line has; empty if there is none. A code is rarer than the
   * words around it, and else the longest is taken.
   */
  String keyword() {
    // A letter beside each star marks the words that may go on there.
    String marked = String.join("0*0", parts);
    String best = "";
    int start = 0;
    for (int at = 0; at <= marked.length(); at++) {
      if (at == marked.length() || (!isOfAWord(marked.charAt(at)) && marked.charAt(at) != '*')) {
        String word = marked.substring(start, at);
        if (!word.contains("*") && isRarer(word, best)) {
          best = word;
        }
        start = at + 1;
      }
    }
    return best;
  }

  private static boolean isRarer(String word, String other) {
    return isCode(word) == isCode(other) ? word.length() > other.length() : isCode(word);
  }

  private static boolean isCode(String word) {
    return word.length() > 3 && Character.isDigit(word.charAt(word.length() - 1));
  }

  boolean isIn(String lowerCase) {
    int from = 0;
    for (int i = 0; i < parts.size(); i++) {
      String part = parts.get(i);
      int at = lowerCase.indexOf(part, from);
      while (at >= 0
          && ((i == 0 && isWithinAWord(lowerCase, at))
              || (i == parts.size() - 1 && isWithinAWord(lowerCase, at + part.length())))) {
        at = lowerCase.indexOf(part, at + 1);
      }
      if (at < 0) {
        return false;
      }
      from = at + part.length();
    }
    return !parts.isEmpty();
  }

  private static boolean isWithinAWord(String text, int position) {
    return position > 0
        && position < text.length()
        && isOfAWord(text.charAt(position - 1))
        && isOfAWord(text.charAt(position));
  }

  static boolean isOfAWord(char letter) {
    return (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9');
  }
}
