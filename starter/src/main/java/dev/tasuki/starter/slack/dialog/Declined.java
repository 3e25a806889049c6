package dev.tasuki.starter.slack.dialog;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.util.Locale;
import java.util.stream.Stream;

/** A refusal whose text, with its markup, is among the messages of this package. */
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

  public String markup(Messages texts) {
    return texts.text("refused", why(texts), error.id());
  }

  /** Any other refusal, in the same form. */
  public static String markup(RunbookException refusal, Messages texts) {
    String why = ErrorText.of(refusal, texts.language());
    return texts.text("refused", SlackText.lines(why, 2000), refusal.error().id());
  }

  /** The refusal in English, for the audit log. */
  public RunbookException inEnglish() {
    return new RunbookException(
        error, Text.literal(SlackText.shown(why(Messages.of(Declined.class, Locale.ENGLISH)))));
  }

  private String why(Messages texts) {
    return texts.text(key, Stream.of(data).map(text -> SlackText.line(text, 200)).toArray());
  }
}
