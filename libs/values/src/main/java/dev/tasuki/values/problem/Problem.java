package dev.tasuki.values.problem;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * One thing that is wrong with a file, for its author.
 *
 * @param text what is wrong, the offending value in quotes, what was expected; never a secret
 * @param hintText what to do next
 */
public record Problem(
    RunbookError code, Severity severity, Place place, Text text, Optional<Text> hintText) {
  public static Problem error(RunbookError code, Place place, Text message) {
    return new Problem(code, Severity.ERROR, place, message, Optional.empty());
  }

  public static Problem warning(RunbookError code, Place place, Text message) {
    return new Problem(code, Severity.WARNING, place, message, Optional.empty());
  }

  public Problem withHint(Text hint) {
    return new Problem(code, severity, place, text, Optional.of(hint));
  }

  /** The text in English, for programs and logs. */
  public String message() {
    return text.english();
  }

  /** The hint in English. */
  public Optional<String> hint() {
    return hintText.map(Text::english);
  }
}
