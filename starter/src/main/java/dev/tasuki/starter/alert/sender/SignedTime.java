package dev.tasuki.starter.alert.sender;

import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.Instant;

/** Keeps an old post from being used again. */
public final class SignedTime {
  private static final Duration AHEAD = Duration.ofMinutes(5);

  private SignedTime() {}

  /** Throws {@code UNAUTHENTICATED} for a time that is none, too old, or in the future. */
  public static void check(String time, Instant now, Duration oldest) {
    if (PostedJson.parseTime(time)
        .filter(at -> !at.isBefore(now.minus(oldest)) && !at.isAfter(now.plus(AHEAD)))
        .isEmpty()) {
      throw new RunbookException(
          RunbookError.UNAUTHENTICATED,
          Text.of("signature.too-old", Bounded.line(time, 40), DurationText.write(oldest)));
    }
  }
}
