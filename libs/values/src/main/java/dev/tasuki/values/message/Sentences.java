package dev.tasuki.values.message;

import java.util.Locale;

/**
 * Translates finished English by matching it against known sentences. One that is not known stays
 * as it is.
 *
 * <p>It serves only what earlier releases stored without a key. It can mistake data for words, so
 * never give it an author's text.
 */
public final class Sentences {
  private Sentences() {}

  /** In Japanese for {@code ja}; otherwise as it is. The sentence is data, and not escaped. */
  public static String in(String english, Locale language) {
    return needsLookup(english, language)
        ? Japanese.KNOWN.japanese(english).orElse(english)
        : english;
  }

  /** The same for what stands inside another sentence. */
  static String part(String english, Locale language) {
    return needsLookup(english, language)
        ? Japanese.KNOWN.japaneseOfPart(english).orElse(english)
        : english;
  }

  /** An empty text has no key either, and must not cause all sentences to be loaded. */
  private static boolean needsLookup(String english, Locale language) {
    return !english.isEmpty() && Bundles.isJapanese(language);
  }

  /** Whether the sentence has a translation. */
  public static boolean knows(String english) {
    return Japanese.KNOWN.japanese(english).isPresent();
  }

  /** Loaded on first use, so that English output does not wait for these files. */
  private static final class Japanese {
    static final KnownSentences KNOWN =
        KnownSentences.of(
            Sentences.class,
            Bundles.MATCHED.stream().map(Bundles.FOLDER::concat).toList(),
            Bundles.MATCHED_PARTS.stream().map(Bundles.FOLDER::concat).toList(),
            KnownSentences.Semicolons.MAY_BE_DATA);

    private Japanese() {}
  }
}
