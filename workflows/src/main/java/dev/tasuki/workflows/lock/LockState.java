package dev.tasuki.workflows.lock;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a lock, shown to users and carried across continue-as-new.
 *
 * @param sharers the runs that the holder waits for, directly or indirectly, which share the lock
 * @param queue the waiting runs, in request order
 * @param settled the lock is not granted before this time, because the requests of a run that is
 *     gone may still take effect
 */
public record LockState(
    String key,
    Optional<LockClaim> holder,
    List<LockClaim> sharers,
    List<LockClaim> queue,
    Optional<Instant> settled) {
  public LockState {
    sharers = List.copyOf(sharers);
    queue = List.copyOf(queue);
  }

  /** A lock that nobody has. */
  public static LockState free(String key) {
    return new LockState(key, Optional.empty(), List.of(), List.of(), Optional.empty());
  }
}
