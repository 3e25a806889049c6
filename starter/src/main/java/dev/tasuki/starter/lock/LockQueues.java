package dev.tasuki.starter.lock;

import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.workflows.lock.LockClaim;
import java.util.SortedMap;
import java.util.TreeMap;

/** Which runs wait for a lock that another one has. */
public final class LockQueues {
  /** The maximum number of locks to query. Each query needs a worker. */
  private static final int MOST = 50;

  private LockQueues() {}

  /**
   * The key of the lock by the id of each run that waits for one.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code NO_WORKER}, {@code
   *     TEMPORAL_UNREACHABLE}
   */
  public static SortedMap<String, String> of(TemporalRuns temporal) {
    SortedMap<String, String> queues = new TreeMap<>();
    temporal.visibility().list(RunLocks.OPEN, RunLocks.COUNTED).stream()
        .map(ListedLock::new)
        .filter(lock -> lock.status().waiting() > 0)
        .limit(MOST)
        .map(lock -> temporal.lock(lock.key()))
        .forEach(lock -> {
          for (LockClaim claim : lock.queue()) {
            queues.put(claim.run().workflowId(), lock.key());
          }
        });
    return queues;
  }
}
