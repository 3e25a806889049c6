package dev.tasuki.starter.slack.dialog;

import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.util.Locale;
import java.util.stream.Stream;

/** A refusal whose text, with its markup, is in the bundle {@code dialog}. */
public final class Declined extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final RunbookError error;
  private final String key;
  private final String[] data;

  public Declined(RunbookError error, String key, String... data) {
    super(key);
    this.error = error;
    this.key = key;
    this.data = data.clone();
  }

  static Declined usage(String key, String... data) {
    return new Declined(RunbookError.USAGE_WRONG, key, data);
  }

  public String markup(Locale language) {
    return Text.of("dialog.refused", why(language), error.id()).in(language);
  }

  /** Any other refusal, in the same form. */
  public static String markup(RunbookException refusal, Locale language) {
    String why = ErrorText.of(refusal, language);
    return Text.of("dialog.refused", SlackText.lines(why, 2000), refusal.error().id()).in(language);
  }

  /** The refusal in English, for the audit log. */
  public RunbookException inEnglish() {
    return new RunbookException(error, Text.literal(SlackText.shown(why(Locale.ENGLISH))));
  }

  private String why(Locale language) {
    return Text.of(key, Stream.of(data).map(text -> SlackText.line(text, 200)).toArray())
        .in(language);
  }
}
