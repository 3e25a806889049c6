package dev.tasuki.protocol.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Counts the repeats of a failure, so that a log says it once. The count is reported after a
 * minute, then at growing intervals, and always before the failure is forgotten. Thread-safe.
 *
 * @param <T> a line of the log
 */
public final class Repeats<T> implements AutoCloseable {
  private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
  private static final Duration LONGEST_PAUSE = Duration.ofHours(1);
  private static final int GROWTH = 4;
  private static final int ROUND_SECONDS = 5;
  private static final int MOST_FAILURES = 500;

  /** UUIDs, times and measured durations, which differ each time. */
  private static final Pattern INCIDENTAL =
      Pattern.compile(
          "\\b(?:\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"
              + "|\\d{4}-\\d\\d-\\d\\dT[\\d:.]++|(?<=[ =])\\d[\\d.]*+ ?[mµn]?s\\b)|(?:nanos|Timestamp)=\\d++");

  private final InstantSource clock;
  private final BiConsumer<T, String> report;
  private final SequencedMap<String, Tally> tallies = new LinkedHashMap<>();
  private final ScheduledExecutorService rounds =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-log-repeats").daemon().factory());
  private boolean closed;

  /**
   * Nothing is reported by itself before {@link #start}.
   *
   * @param report writes the latest repeat, and after it these words about the count
   */
  public Repeats(InstantSource clock, BiConsumer<T, String> report) {
    this.clock = clock;
    this.report = report;
  }

  public void start() {
    var _ =
        rounds.scheduleWithFixedDelay(
            this::reportDue, ROUND_SECONDS, ROUND_SECONDS, TimeUnit.SECONDS);
  }

  /** Whether the caller should write the line. Otherwise it has been counted. */
  public synchronized boolean isFirst(String failure, T line) {
    if (closed) {
      return true;
    }
    String key = INCIDENTAL.matcher(failure).replaceAll("");
    Tally known = tallies.get(key);
    if (known != null) {
      known.add(line);
      tallies.putLast(key, known);
      return false;
    }
    if (tallies.size() == MOST_FAILURES) {
      tallies.pollFirstEntry().getValue().reportCount();
    }
    tallies.put(key, new Tally(line));
    return true;
  }

  synchronized void reportDue() {
    Instant now = clock.instant();
    for (Tally tally : tallies.values()) {
      if (!now.isBefore(tally.written.plus(tally.pause))) {
        tally.reportCount();
      }
    }
    tallies.values().removeIf(it -> it.count == 0 && now.isAfter(it.seen.plus(LONGEST_PAUSE)));
  }

  /** Reports the counts of these failures, whose next occurrence is then a first one again. */
  synchronized void forget(Predicate<T> which) {
    tallies.values().stream().filter(it -> which.test(it.latest)).forEach(Tally::reportCount);
    tallies.values().removeIf(it -> which.test(it.latest));
  }

  /** Reports all counts. From now on every line is written. */
  @Override
  public synchronized void close() {
    closed = true;
    rounds.shutdown();
    forget(_ -> true);
  }

  private final class Tally {
    private T latest;
    private long count;
    private Instant written = clock.instant();
    private Instant seen = written;
    private Duration pause = FIRST_PAUSE;

    Tally(T first) {
      latest = first;
    }

    void add(T line) {
      latest = line;
      seen = clock.instant();
      count++;
    }

    void reportCount() {
      if (count == 0) {
        return;
      }
      report.accept(
          latest,
          " (%d more like this, the last at %s)"
              .formatted(count, seen.truncatedTo(ChronoUnit.SECONDS)));
      count = 0;
      written = clock.instant();
      pause = Collections.min(List.of(pause.multipliedBy(GROWTH), LONGEST_PAUSE));
    }
  }
}
