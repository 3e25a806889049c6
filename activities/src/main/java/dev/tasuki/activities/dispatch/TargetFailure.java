package dev.tasuki.activities.dispatch;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Optional;

/** How a request to a target failed, whatever the target is. */
public sealed interface TargetFailure {
  Text text();

  /** Returns the text in English. */
  default String message() {
    return text().english();
  }

  /**
   * The target responded that it did not carry out the request.
   *
   * @param retryAfter the delay that it asks for
   */
  record Refused(RunbookError code, Text text, Optional<Duration> retryAfter)
      implements TargetFailure {}

  /** The request was never sent, for example because the connection was refused or DNS failed. */
  record Unsent(Text text) implements TargetFailure {}

  /** The target did not respond, or its response, such as a 5xx, leaves the outcome open. */
  record Unanswered(Text text) implements TargetFailure {}
}
