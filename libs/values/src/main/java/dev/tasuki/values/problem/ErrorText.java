package dev.tasuki.values.problem;

import dev.tasuki.problem.ErrorCategory;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.KnownSentences;
import dev.tasuki.values.message.Sentences;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.Optional;
import java.util.ResourceBundle;

/** An error in the language of its reader. */
public final class ErrorText {
  private static final String BUNDLE = "dev.tasuki.values.problem.meanings";

  private ErrorText() {}

  public static String of(RunbookException failure, Locale language) {
    return of(failure.error(), failure.text(), language);
  }

  /** A message that has no Japanese is introduced by the meaning of its code. */
  public static String of(RunbookError error, Text message, Locale language) {
    if (!language.getLanguage().equals("ja")) {
      return message.english();
    }
    if (message.isUnkeyed()) {
      return matched(error, message.english(), language);
    }
    return message.isLiteral() ? introduced(error, message.english()) : message.in(language);
  }

  /** Earlier releases stored and sent only the English. */
  private static String matched(RunbookError error, String message, Locale language) {

    if (Sentences.knows(message)) {
      return Sentences.in(message, language);
    }
    if (isAboutWhatIsWritten(error) && !message.contains(". ")) {
      Optional<String> known = Matched.SENTENCES.japanese(message);
      if (known.isPresent()) {
        return known.get();
      }
    }
    return introduced(error, message);
  }

  private static String introduced(RunbookError error, String message) {
    String meaning = meaning(error);
    return message.isBlank() ? meaning : meaning + " (" + message + ")";
  }

  /**
   * Whether the error is about a file or a parameter. Such errors use the same messages as problems
   * in files.
   */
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

  /** The sentences of problems that earlier releases stored as English. Read when first needed. */
  private static final class Matched {
    private static final String TEXTS = "/dev/tasuki/texts/";
    static final KnownSentences SENTENCES =
        KnownSentences.of(
            ErrorText.class,
            List.of(TEXTS + "problem/errors"),
            List.of(TEXTS + "problem/error-parts", TEXTS + "message/catalogue"),
            KnownSentences.Semicolons.END_SENTENCES);

    private Matched() {}
  }
}
