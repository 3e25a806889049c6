package dev.tasuki.starter.console.inbox;

import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.util.Optional;

/**
 * The latest that is known of one part of the first page.
 *
 * @param value absent if no read has succeeded
 * @param age of the value, if it is outdated
 * @param failure of the last read
 */
public record LastKnown<T>(
    Optional<T> value, Optional<Duration> age, Optional<RunbookException> failure) {
  /** Only this may be shown as "none". */
  public Optional<T> current() {
    return value.filter(_ -> age.isEmpty());
  }
}
