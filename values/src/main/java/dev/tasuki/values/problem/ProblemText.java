package dev.tasuki.values.problem;

import dev.tasuki.values.message.KnownSentences;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The message or hint of a {@link Problem} as a person reads it. Rules write them in English, which
 * programs read too; whoever shows them to a person puts them into the reader's language here.
 */
public final class ProblemText {
  private ProblemText() {}

  /** In Japanese for {@code ja} if the sentence is known; otherwise as it is. */
  public static String in(String english, Locale language) {
    return language.getLanguage().equals("ja") ? japanese(english).orElse(english) : english;
  }

  public static Optional<String> japanese(String english) {
    return Japanese.SENTENCES.japanese(english);
  }

  /** Read when first needed: who reads English waits for no file. */
  private static final class Japanese {
    static final KnownSentences SENTENCES =
        KnownSentences.of(
            ProblemText.class,
            inTexts(
                "problem/files",
                "problem/callers",
                "problem/customise",
                "problem/steps",
                "problem/rules",
                "problem/journal",
                "problem/temporal",
                "problem/settings",
                "problem/integrations",
                "problem/incidents",
                "problem/accounts"),
            inTexts(
                "problem/parts",
                "problem/incident-parts",
                "problem/customise-parts",
                "message/catalogue",
                "message/operations"),
            KnownSentences.Semicolons.END_SENTENCES);

    private Japanese() {}

    private static List<String> inTexts(String... names) {
      return Stream.of(names).map("/dev/tasuki/texts/"::concat).toList();
    }
  }
}
