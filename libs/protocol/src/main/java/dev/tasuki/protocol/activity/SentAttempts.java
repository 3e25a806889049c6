package dev.tasuki.protocol.activity;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The attempts at a step's change that its run knows may have reached the target. Each is named by
 * the time at which the run ordered it, in milliseconds. An attempt that the journal has and this
 * lacks was made in a part of the history that is lost.
 *
 * @param times the latest last, which in a call is that call's own
 * @param examinedUntil when the run last learned of such a loss, and began to probe or ask about
 *     this step
 * @param lossFound in a call, when the run last learned of a loss at any step
 */
public record SentAttempts(List<Long> times, long examinedUntil, long lossFound) {
  public static final SentAttempts NONE = new SentAttempts(List.of(), 0, 0);

  public SentAttempts {
    times = List.copyOf(times);
  }

  public SentAttempts and(long time) {
    return new SentAttempts(
        Stream.concat(times.stream(), Stream.of(time)).toList(), examinedUntil, lossFound);
  }

  /** The latest attempt has certainly changed nothing. */
  public SentAttempts withoutLatest() {
    return new SentAttempts(
        times.subList(0, Math.max(0, times.size() - 1)), examinedUntil, lossFound);
  }

  public SentAttempts examinedAt(Instant now) {
    return new SentAttempts(times, now.toEpochMilli(), lossFound);
  }

  public SentAttempts afterLossFoundAt(long time) {
    return new SentAttempts(times, examinedUntil, time);
  }

  /** The time of the latest attempt, or 0. */
  public long latest() {
    return times.isEmpty() ? 0 : times.getLast();
  }
}
