package dev.tasuki.workflows.lock;

import java.time.Instant;
import java.util.Optional;

/**
 * A lock's status in its workflow memo, so that locks can be listed without a worker. A lock that
 * was never contended has no memo, and has been held since its workflow started.
 *
 * @param since when the holder acquired it; absent while there is no holder
 * @param waiting how many runs wait for it
 */
public record LockMemo(Optional<Instant> since, int waiting) {
  /** Its name in the memo. */
  public static final String KEY = "lock";
}
