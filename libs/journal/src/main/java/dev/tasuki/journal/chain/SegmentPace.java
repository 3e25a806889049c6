package dev.tasuki.journal.chain;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Says how long after the last segment an entry may wait, so that others share its signature and
 * its write. A quick store is done before the next entry comes, and without a pause each would get
 * a segment of its own. Not thread-safe.
 */
final class SegmentPace {
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(20).toNanos();

  /** A run is alone once no other has written for so long. */
  private static final long ALONE_NANOS = Duration.ofSeconds(1).toNanos();

  /** A pause is at most the mean interval between a run's entries, divided by this number. */
  private static final int PARTS = 50;

  private static final int RUNS_REMEMBERED = 5_000;

  private record Seen(long firstNanos, int entries) {}

  private final SequencedMap<String, Seen> runs = new LinkedHashMap<>();
  private String lastRun = "";
  private long otherRunNanos;

  /**
   * Counts an entry. There is no pause for a run's first entry, for one of no run, or where a run
   * is alone.
   *
   * @param run its tag
   */
  long pauseNanos(String run, long nowNanos) {
    if (run.isEmpty()) {
      return 0;
    }
    if (!run.equals(lastRun)) {
      otherRunNanos = lastRun.isEmpty() ? nowNanos - ALONE_NANOS : nowNanos;
      lastRun = run;
    }
    Seen seen = runs.getOrDefault(run, new Seen(nowNanos, 0));
    runs.putLast(run, new Seen(seen.firstNanos(), seen.entries() + 1));
    if (runs.size() > RUNS_REMEMBERED) {
      runs.pollFirstEntry();
    }
    return seen.entries() == 0 || nowNanos - otherRunNanos >= ALONE_NANOS
        ? 0
        : Math.min(LONGEST_PAUSE_NANOS, (nowNanos - seen.firstNanos()) / seen.entries() / PARTS);
  }
}
