package dev.tasuki.values.problem;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.MissingResourceException;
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
    return message.isUnkeyed() || message.isLiteral()
        ? introduced(error, message.english())
        : message.in(language);
  }

  private static String introduced(RunbookError error, String message) {
    String meaning = meaning(error);
    return message.isBlank() ? meaning : meaning + " (" + message + ")";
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
}
