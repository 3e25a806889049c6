package dev.tasuki.workflows.lock;

import java.time.Instant;
import java.util.Optional;

/**
 * A lock's status in its workflow memo, so that locks can be listed without a worker. A lock that
 * was never contended has no such status, and has been held since its workflow started.
 *
 * @param since when the holder acquired it; absent while there is no holder
 * @param waiting how many runs wait for it
 */
public record LockMemo(Optional<Instant> since, int waiting) {
  /** Its name in the memo. */
  public static final String KEY = "lock";

  /**
   * The name under which the memo has the id of the run that probably holds the lock. It counts
   * only if that run confirms it, since it is written only at the start and with the status.
   */
  public static final String LIKELY_HOLDER = "likelyHolder";
}
