package dev.tasuki.values.problem;

import dev.tasuki.problem.ErrorCategory;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.KnownSentences;
import dev.tasuki.values.message.Sentences;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.Optional;
import java.util.ResourceBundle;

/**
 * An error as a person reads it. Messages are written in English, where they happen. In Japanese a
 * known sentence is translated; before another one stands what the code means.
 */
public final class ErrorText {
  private static final String BUNDLE = "dev.tasuki.values.problem.meanings";

  private ErrorText() {}

  /** The text of an exception; one that has only English is matched. */
  public static String of(RunbookException failure, Locale language) {
    return failure.text().isUnkeyed()
        ? of(failure.error(), failure.text().english(), language)
        : failure.text().in(language);
  }

  /** The message, in Japanese for {@code ja} with the meaning of its code. */
  public static String of(RunbookError error, String message, Locale language) {
    if (!language.getLanguage().equals("ja")) {
      return message;
    }
    if (Sentences.knows(message)) {
      return Sentences.in(message, language);
    }
    if (isAboutWhatIsWritten(error) && !message.contains(". ")) {
      Optional<String> known = Matched.SENTENCES.japanese(message);
      if (known.isPresent()) {
        return known.get();
      }
    }
    String meaning = meaning(error);
    return message.isBlank() ? meaning : meaning + " (" + message + ")";
  }

  /** Such errors are told in the words of problems. */
  private static boolean isAboutWhatIsWritten(RunbookError error) {
    return error.category() == ErrorCategory.AUTHOR || error == RunbookError.PARAMETER_INVALID;
  }

  /** In Japanese; in English what has none yet. */
  static String meaning(RunbookError error) {
    try {
      return ResourceBundle.getBundle(
              BUNDLE, Locale.JAPANESE, ErrorText.class.getClassLoader(), NO_FALLBACK)
          .getString(error.id());
    } catch (MissingResourceException withoutTranslation) {
      return error.meaning();
    }
  }

  private static final ResourceBundle.Control NO_FALLBACK =
      ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);

  /**
   * The sentences of problems that histories and the API hold as English. Read when first needed.
   */
  private static final class Matched {
    private static final String TEXTS = "/dev/tasuki/texts/";
    static final KnownSentences SENTENCES =
        KnownSentences.of(
            ErrorText.class,
            List.of(TEXTS + "problem/errors"),
            List.of(
                TEXTS + "problem/error-parts",
                TEXTS + "message/catalogue",
                TEXTS + "message/operations"),
            KnownSentences.Semicolons.END_SENTENCES);

    private Matched() {}
  }
}
