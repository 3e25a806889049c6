package dev.tasuki.configuration;

import dev.tasuki.configuration.targets.Pools;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The worker's management address, pools and cache.
 *
 * @param pools the pools that it serves; {@value Pools#DEFAULT} also runs the workflows
 * @param restoredAt when Temporal's database was last restored from a backup; runs that started
 *     earlier may have done more than their histories show
 * @param cachedRuns how many open runs are kept in memory, {@value #FEWEST_CACHED_RUNS} to {@value
 *     #MOST_CACHED_RUNS}; any other run is replayed from its history on its next event
 */
public record WorkerSettings(
    String host,
    int managementPort,
    List<String> pools,
    Optional<Instant> restoredAt,
    int cachedRuns) {

  public static final int FEWEST_CACHED_RUNS = 10;
  public static final int MOST_CACHED_RUNS = 100_000;

  /**
   * The default is below the number measured to fit in a 192 MB heap; see
   * docs/develop/performance.md.
   */
  static final int CACHED_RUNS = 300;

  public WorkerSettings {
    pools = List.copyOf(pools);
  }
}
