package dev.tasuki.runbook.search;

import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.function.BinaryOperator;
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
      Pattern.compile("(?<=...)(?:ements?|ures?|ions?|ing|ie[ds]|ed|es?|(?<!p)ly|y|(?<!s)s|ー)$");
  private static final Pattern DOUBLED = Pattern.compile("(?<=..)([gmnprt])\\1$");
  private static final Pattern COMMON =
      Pattern.compile(
          "a[mnst]|about|after|again|all|also|and|any|are|be|been|before|but|by|can|could|did|do|does"
              + "|for|from|get|got|ha[ds]|have|how|i[fnst]|into|its|just|me|more|my|no|not|now|o[fnr]"
              + "|one|only|our|out|over|should|since|so|some|still|than|that|the|their|them|then|there"
              + "|these|they|this|to|up|us|very|was|we|were|what|when|where|which|while|who|why|will"
              + "|with|would|you|back|because|came|comes?|each|every|few|last|later|left|like|makes?"
              + "|needs?|never|nobody|nothing|other|right|runs?|says?|see[ns]?|seeing|seems?|some(?:body|one)"
              + "|times|wants?|another|anything|everything|ago|half|keeps?|looks?|lots?|once|sits?|things?|today"
              + "|yesterday|hours?|minutes?|days?|weeks?|morning|please|know|think|maybe|may|might|must"
              + "|shows?|appears?|under|too|many|much|though|although|own|randomly|sometimes"
              + "|今日|昨日|今朝|何");

  private static final Pattern PARTICLE = Pattern.compile("[がをにのはでともへ]|ない|した");
  private static final int WORDS_OF_A_SENTENCE = 6;

  private SearchText() {}

  static String of(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
  }

  /** Whether it has what lists of key words lack: words such as "the", or particles and endings. */
  static boolean isSentence(String text) {
    String plain = of(text).strip();
    List<String> typed = List.of(plain.split("\\s+", -1));
    return PARTICLE.matcher(plain).find()
        || typed.size() >= WORDS_OF_A_SENTENCE
        || (typed.size() > 2 && typed.stream().anyMatch(word -> COMMON.matcher(word).matches()));
  }

  /** The words of a text by their stems, in order. Kanji count in pairs, so that 接続障害 has 障害. */
  static SequencedMap<String, String> words(String text) {
    return words(text, (_, part) -> part);
  }

  /** The same stems, each with the whole word that it is a part of: 障害 with 接続障害. */
  static SequencedMap<String, String> wholeWords(String text) {
    return words(text, (word, _) -> word);
  }

  private static SequencedMap<String, String> words(String text, BinaryOperator<String> value) {
    String plain = Normalizer.normalize(text, Normalizer.Form.NFKC);
    SequencedMap<String, String> words = new LinkedHashMap<>();
    WORD.matcher(of(plain + " " + CAMEL_CASE.matcher(plain).replaceAll(" ")))
        .results()
        .map(MatchResult::group)
        .filter(word -> !COMMON.matcher(word).matches())
        .forEach(word ->
            parts(word).forEach(part -> words.putIfAbsent(stem(part), value.apply(word, part))));
    return words;
  }

  /** Its words by their stems, then what they mean. */
  static SequencedMap<String, String> terms(String text) {
    SequencedMap<String, String> terms = words(text);
    terms.putAll(Synonyms.in(text));
    return terms;
  }

  /** The same terms, as a reader would quote them from the text. */
  static SequencedMap<String, String> quotable(String text) {
    SequencedMap<String, String> terms = wholeWords(text);
    String plain = of(text);
    Synonyms.in(text).forEach((meaning, wording) -> terms.put(meaning, withEnding(wording, plain)));
    return terms;
  }

  /** The synonyms have the stem of a Japanese verb, such as 接続でき; the text has its ending. */
  private static String withEnding(String wording, String text) {
    int from = text.indexOf(wording);
    int to = from + wording.length();
    if (from < 0 || !isHiragana(text.charAt(to - 1))) {
      return wording;
    }
    while (to < text.length() && isHiragana(text.charAt(to))) {
      to++;
    }
    return text.substring(from, to);
  }

  private static boolean isHiragana(char character) {
    return Character.UnicodeScript.of(character) == Character.UnicodeScript.HIRAGANA;
  }

  static String stem(String word) {
    return DOUBLED.matcher(ENDING.matcher(word).replaceFirst("")).replaceFirst("$1");
  }

  private static Stream<String> parts(String word) {
    int[] points = word.codePoints().toArray();
    return points.length > 2 && Character.isIdeographic(points[0])
        ? IntStream.range(0, points.length - 1).mapToObj(at -> new String(points, at, 2))
        : Stream.of(word);
  }
}
