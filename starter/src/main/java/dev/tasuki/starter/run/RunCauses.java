package dev.tasuki.starter.run;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.runs.breaker.AdmittedStart;
import dev.tasuki.runs.breaker.StormBoard;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which runs may have made an alert: those on the same target that had changed something before it
 * began, and that were open then or over for less than they take to settle. Thread-safe.
 */
public final class RunCauses {
  private static final Logger LOG = LoggerFactory.getLogger(RunCauses.class);

  /**
   * The maximum number of causing runs. The latest are enough, because their own causes are stored
   * with them.
   */
  private static final int MOST = 10;

  /** The total timeout for reading all runs, which leaves time to decide on the alert itself. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** How long a run that could not be read is left alone: each try makes a worker replay it. */
  private static final Duration PAUSE = Duration.ofSeconds(30);

  private final TemporalRuns temporal;
  private final LongSupplier nanos;

  /** Caches the changes of ended runs, which are final. */
  private final Cache<String, Changes> over = CacheBuilder.newBuilder().maximumSize(1_000).build();

  private final Cache<String, Changes> unread;
  private long unasked;
  private OptionalLong warnedAt = OptionalLong.empty();

  /** When a run changed something first, and when it ended. */
  private record Changes(Optional<Instant> first, Optional<Instant> ended) {
    static final Changes NONE = new Changes(Optional.empty(), Optional.empty());

    boolean cover(Instant moment, Duration settle) {
      return first.filter(at -> !at.isAfter(moment)).isPresent()
          && ended.filter(end -> end.plus(settle).isBefore(moment)).isEmpty();
    }
  }

  /**
   * @param nanos a clock that only goes on
   */
  public RunCauses(TemporalRuns temporal, LongSupplier nanos) {
    this.temporal = temporal;
    this.nanos = nanos;
    this.unread =
        CacheBuilder.newBuilder()
            .expireAfterWrite(PAUSE)
            .ticker(
                new Ticker() {
                  @Override
                  public long read() {
                    return nanos.getAsLong();
                  }
                })
            .build();
  }

  /**
   * Gives the ids of those runs, the oldest first, by when an alert began and how long runs take to
   * settle. It reads each run once, and is for one thread.
   */
  public BiFunction<Instant, Duration, List<String>> on(StormBoard board) {
    long began = nanos.getAsLong();
    Map<String, Changes> read = new HashMap<>();
    return (since, settle) ->
        matching(
            board, run -> read.computeIfAbsent(run, _ -> changes(run, began)).cover(since, settle));
  }

  private static List<String> matching(StormBoard board, Predicate<String> cause) {
    List<String> runs = new ArrayList<>();
    for (AdmittedStart start : board.starts().reversed()) {
      if (runs.size() == MOST) {
        break;
      }
      if (start.changing() && cause.test(start.run())) {
        runs.add(start.run());
      }
    }
    return runs.reversed();
  }

  private Changes changes(String run, long began) {
    for (Cache<String, Changes> cache : List.of(over, unread)) {
      Changes known = cache.getIfPresent(run);
      if (known != null) {
        return known;
      }
    }
    Duration left = PATIENCE.minusNanos(nanos.getAsLong() - began);
    if (!left.isPositive()) {
      noteUnasked();
      return Changes.NONE;
    }
    try {
      RunView view = temporal.within(left, () -> temporal.view(run));
      Changes changes =
          new Changes(
              view.changes().stream().map(RunChange::at).min(Instant::compareTo),
              view.progress().ended());
      if (view.progress().ended().isPresent()) {
        over.put(run, changes);
      }
      return changes;
    } catch (RunbookException e) {
      if (e.error() == RunbookError.RUN_UNKNOWN) {
        // Admitted, and not started yet.
        return Changes.NONE;
      }
      // One unreadable run must not block all alerts for its target.
      LOG.warn("it is not known whether {} made an alert: {}", run, e.getMessage());
      unread.put(run, Changes.NONE);
      return Changes.NONE;
    }
  }

  /** A storm leaves hundreds of runs unasked, so one line sums them up. */
  private synchronized void noteUnasked() {
    unasked++;
    long now = nanos.getAsLong();
    if (warnedAt.isEmpty() || now - warnedAt.getAsLong() >= PAUSE.toNanos()) {
      LOG.warn(
          "there was no time to ask whether runs made an alert: {} times since the last such line",
          unasked);
      warnedAt = OptionalLong.of(now);
      unasked = 0;
    }
  }
}
