package dev.tasuki.protocol.api;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One lock of {@code GET /api/v1/locks}.
 *
 * @param key prefixed with the target
 * @param holder the run that holds it; absent if that run is gone and its requests may still take
 *     effect
 * @param with the runs that the holder waits for, which share the lock
 * @param queue the waiting runs, in request order
 * @param settled the earliest time at which it is granted again; present only if a holder is gone
 */
public record LockSummary(
    String key,
    Optional<Standing> holder,
    List<Standing> with,
    List<Standing> queue,
    Optional<Instant> settled) {
  public LockSummary {
    with = List.copyOf(with);
    queue = List.copyOf(queue);
  }

  /**
   * A run at a lock.
   *
   * @param run its id
   * @param since when it came to have it, or to wait for it
   * @param nowText what it does or waits for; empty for all but the holder
   */
  public record Standing(
      String run, String runbook, Instant since, @WithEnglish("now") Text nowText) {}
}
