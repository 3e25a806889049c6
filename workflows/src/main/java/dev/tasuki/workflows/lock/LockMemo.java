package dev.tasuki.workflows.lock;

import java.time.Instant;
import java.util.Optional;

/**
 * How a lock stands, as its memo says it, so that a list of locks tells it without any worker. One
 * for which no run ever had to wait has none: it is held since it began.
 *
 * @param since when the run that has it got it; absent while nobody has it
 * @param waiting how many runs wait for it
 */
public record LockMemo(Optional<Instant> since, int waiting) {
  /** Its name in the memo. */
  public static final String KEY = "lock";
}
