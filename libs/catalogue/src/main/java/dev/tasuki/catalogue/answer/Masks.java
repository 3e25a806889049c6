package dev.tasuki.catalogue.answer;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.tasuki.catalogue.masking.CommandFlags;
import dev.tasuki.catalogue.masking.EncodedSecrets;
import dev.tasuki.catalogue.masking.NamedValues;
import dev.tasuki.catalogue.masking.PersonalData;
import dev.tasuki.catalogue.masking.SecretSpans;
import dev.tasuki.catalogue.masking.TokenShapes;
import dev.tasuki.catalogue.masking.UrlSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The one masking of outside text. Mask a text before you shorten it, or half of a secret may stay.
 */
public final class Masks {
  /** The placeholder for a masked secret. */
  public static final String MARK = "***";

  private static final Pattern ACCESS_KEY_ID = Pattern.compile("A[KS]IA[A-Z0-9]{16}");

  /**
   * The team's patterns are global, so that no caller can forget them. A process serves only one
   * team.
   */
  private static volatile List<Pattern> ownPatterns = List.of();

  private Masks() {}

  /** From now on this process also masks what these regular expressions (RE2) match. */
  public static void useOwnPatterns(List<String> patterns) {
    ownPatterns = patterns.stream().map(Pattern::compile).toList();
  }

  /** Whether a team's pattern is valid, and matches no empty text. */
  public static boolean isUsablePattern(String pattern) {
    try {
      return !Pattern.compile(pattern).matches("");
    } catch (PatternSyntaxException e) {
      return false;
    }
  }

  /** The text, with the mark where a credential seems to be. */
  public static String over(String text) {
    return over(text, _ -> MARK);
  }

  /** The same, with what the mask makes of each credential. */
  public static String over(String text, UnaryOperator<String> mask) {
    return credentials(text).replaced(0, text.length(), mask);
  }

  /**
   * For a field of an alert or of a query's row. One that holds only the id of an AWS access key
   * keeps it: the id is no secret, and runbooks need it to deactivate a leaked key. A team's own
   * patterns still apply.
   */
  public static String overField(String value) {
    boolean kept =
        ACCESS_KEY_ID.matches(value)
            && ownPatterns.stream().noneMatch(own -> own.matcher(value).find());
    return kept ? value : over(value);
  }

  /** For the log of an application, which also loses mail addresses and card numbers. */
  public static String overLog(String text) {
    SecretSpans spans = credentials(text);
    PersonalData.find(spans);
    return spans.replaced(0, text.length(), _ -> MARK);
  }

  /** For the words of a command, in which a credential may be the word after its flag. */
  public static List<String> overWords(List<String> words, UnaryOperator<String> mask) {
    SecretSpans spans = credentials(String.join(" ", words));
    List<String> shown = new ArrayList<>();
    int start = 0;
    for (String word : words) {
      int end = start + word.length();
      shown.add(
          spans.covers(start) && start < end ? mask.apply(word) : spans.replaced(start, end, mask));
      start = end + 1;
    }
    return shown;
  }

  private static SecretSpans credentials(String text) {
    SecretSpans spans = new SecretSpans(text);
    findCredentials(spans);
    EncodedSecrets.find(spans, Masks::findCredentials);
    return spans;
  }

  private static void findCredentials(SecretSpans spans) {
    TokenShapes.find(spans);
    UrlSecrets.find(spans);
    NamedValues.find(spans);
    CommandFlags.find(spans);
    ownPatterns.forEach(spans::addAll);
  }
}
