package dev.tasuki.message;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Translates finished English by matching it against known sentences. One that is not known stays
 * as it is.
 *
 * <p>Frozen: it serves old histories, the checker's messages and exceptions that have no key yet.
 * It can mistake data for words, so never give it an author's text. New texts are a {@link Text}.
 */
public final class Sentences {
  private Sentences() {}

  /** In Japanese for {@code ja}; otherwise as it is. The sentence is data, and not escaped. */
  public static String in(String english, Locale language) {
    return language.getLanguage().equals("ja")
        ? Japanese.KNOWN.japanese(english).orElse(english)
        : english;
  }

  /** What is wrong with a run: sentences, each perhaps behind the path of a step. */
  public static String wrong(String wrong, Locale language) {
    return Arrays.stream(wrong.split(" · ", -1))
        .map(part -> behindPath(part, language))
        .collect(Collectors.joining(" · "));
  }

  private static String behindPath(String part, Locale language) {
    int end = part.indexOf(": ");
    return end < 0 || (part.indexOf(' ') < end && knows(part))
        ? in(part, language)
        : part.substring(0, end + 2) + in(part.substring(end + 2), language);
  }

  /** Whether the sentence has a translation. */
  public static boolean knows(String english) {
    return Japanese.KNOWN.japanese(english).isPresent();
  }

  /** Read when first needed: who reads English waits for no file. */
  private static final class Japanese {
    static final KnownSentences KNOWN =
        KnownSentences.of(
            Sentences.class,
            Bundles.MATCHED,
            Bundles.MATCHED_PARTS,
            KnownSentences.Semicolons.MAY_BE_DATA);

    private Japanese() {}
  }
}
