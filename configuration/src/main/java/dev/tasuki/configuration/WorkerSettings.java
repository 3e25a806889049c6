package dev.tasuki.configuration;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The worker: where it tells how it is, and what it does.
 *
 * @param pools that it serves; {@value #DEFAULT_POOL} also runs the runs themselves
 * @param restoredAt when Temporal's database was last restored from a backup: runs that began
 *     before then may have done more than the database knows
 * @param cachedRuns how many open runs are kept in memory, {@value #FEWEST_CACHED_RUNS} to {@value
 *     #MOST_CACHED_RUNS}; any other is replayed from its history once something happens to it
 */
public record WorkerSettings(
    String host,
    int managementPort,
    List<String> pools,
    Optional<Instant> restoredAt,
    int cachedRuns) {
  /** The pool of places that name none. */
  public static final String DEFAULT_POOL = "default";

  public static final int FEWEST_CACHED_RUNS = 10;
  public static final int MOST_CACHED_RUNS = 100_000;

  /** Less than were measured with a heap of 192 MB: docs/develop/performance.md. */
  static final int CACHED_RUNS = 300;

  public WorkerSettings {
    pools = List.copyOf(pools);
  }
}
