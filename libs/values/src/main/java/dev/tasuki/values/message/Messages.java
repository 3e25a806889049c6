package dev.tasuki.values.message;

import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The texts of one package, in one language.
 *
 * <p>A text is a {@link MessageFormat} pattern; an argument that is a {@link Text} is rendered in
 * the same language, and any other is inserted as it is.
 */
public final class Messages {
  private final ResourceBundle bundle;

  private Messages(ResourceBundle bundle) {
    this.bundle = bundle;
  }

  /** The texts beside the given class, in Japanese for {@code ja} and otherwise in English. */
  public static Messages of(Class<?> room, Locale language) {
    Locale locale = language.getLanguage().equals("ja") ? Locale.JAPANESE : Locale.ENGLISH;
    return new Messages(
        ResourceBundle.getBundle(
            room.getPackageName() + ".messages", locale, room.getClassLoader(), new ExactLocale()));
  }

  /** English or Japanese. */
  public Locale language() {
    return bundle.getLocale();
  }

  /**
   * The text of a key.
   *
   * @throws java.util.MissingResourceException when the package has no such text
   */
  public String text(String key, Object... arguments) {
    String pattern = bundle.getString(key);
    // Most texts are plain, and parsing a pattern costs more than all the rest.
    return pattern.indexOf('{') < 0 && pattern.indexOf('\'') < 0
        ? pattern
        : new MessageFormat(pattern, bundle.getLocale())
            .format(
                Stream.of(arguments)
                    .map(one -> one instanceof Text text ? text.in(language()) : one)
                    .toArray());
  }

  /** Whether the package has a text of this key. */
  public boolean has(String key) {
    return bundle.containsKey(key);
  }

  /** Never falls back to the machine's own language. */
  private static final class ExactLocale extends ResourceBundle.Control {
    @Override
    public List<String> getFormats(String baseName) {
      return FORMAT_PROPERTIES;
    }

    @Override
    public @Nullable Locale getFallbackLocale(String baseName, Locale locale) {
      return null;
    }
  }
}
