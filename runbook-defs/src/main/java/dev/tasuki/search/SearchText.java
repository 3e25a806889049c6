package dev.tasuki.search;

import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Text as it is searched: full-width and half-width characters, and large and small, are one. */
final class SearchText {
  /** Japanese has no spaces. Hiragana, mostly particles and endings, stands between its words. */
  private static final Pattern WORD =
      Pattern.compile("\\p{IsHan}+|[\\p{IsKatakana}ー]{2,}|[a-z0-9]{2,}");

  private static final Pattern CAMEL_CASE =
      Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})");
  private static final Pattern ENDING =
      Pattern.compile("(?<=...)(?:ements?|ures?|ing|ed|es?|(?<!s)s|ー)$");
  private static final Set<String> COMMON =
      Set.of(
          "an", "and", "are", "as", "at", "be", "by", "does", "for", "from", "has", "have", "if",
          "in", "is", "it", "its", "no", "not", "of", "on", "or", "that", "the", "this", "to",
          "was", "we", "with");

  private SearchText() {}

  static String of(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
  }

  /** The words of a text by their stems, in order. Kanji count in pairs, so that 接続障害 has 障害. */
  static SequencedMap<String, String> words(String text) {
    String plain = Normalizer.normalize(text, Normalizer.Form.NFKC);
    SequencedMap<String, String> words = new LinkedHashMap<>();
    WORD.matcher(of(plain + " " + CAMEL_CASE.matcher(plain).replaceAll(" ")))
        .results()
        .map(MatchResult::group)
        .filter(word -> !COMMON.contains(word))
        .flatMap(SearchText::parts)
        .forEach(word -> words.putIfAbsent(ENDING.matcher(word).replaceFirst(""), word));
    return words;
  }

  private static Stream<String> parts(String word) {
    int[] points = word.codePoints().toArray();
    return points.length > 2 && Character.isIdeographic(points[0])
        ? IntStream.range(0, points.length - 1).mapToObj(at -> new String(points, at, 2))
        : Stream.of(word);
  }
}
