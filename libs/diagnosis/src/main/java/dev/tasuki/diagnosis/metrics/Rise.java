package dev.tasuki.diagnosis.metrics;

import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A stretch at the end of a series in which it stands far above its values from before. As in BARO
 * (Pham, Ha and Zhang, 2024), "before" is a median with a spread of quartiles, which single
 * outliers do not move.
 *
 * @param usual the median before it
 * @param level the median during it
 * @param threshold from which a value counts as risen
 * @param over later values are back under the threshold, or a latency has lost nearly all its
 *     growth
 */
public record Rise(
    Series series,
    double usual,
    double level,
    double threshold,
    Instant since,
    Instant until,
    boolean over) {
  /** One that ended longer ago is of no interest. */
  private static final long RECENT_SECONDS = 150;

  private static final long SHORTEST_SECONDS = 60;

  /** Older values are minutes apart, so that two of them may be all of a healthy past. */
  private static final int FEWEST_BEFORE = 2;

  private static final long SHORTEST_BEFORE_SECONDS = 30;

  /** A rise may last at most this many times as long as its baseline period. */
  private static final int LONGEST_RATIO = 8;

  /** How many earlier values are needed to tell whether such peaks are normal. */
  private static final int ENOUGH_FOR_HABITS = 20;

  private static final int SPREADS = 6;

  private static final double UNNOTICED_SECONDS = 0.1;

  /** The one that began first. */
  public static Optional<Rise> in(Series series, Instant now) {
    Optional<Signal.Sensitivity> sensitivity = series.signal().sensitivity();
    if (sensitivity.isEmpty()) {
      return Optional.empty();
    }
    double least = Collections.min(series.values()) + sensitivity.get().step();
    if (series.between(now.minusSeconds(RECENT_SECONDS), now).stream()
        .allMatch(value -> value < least)) {
      return Optional.empty();
    }
    for (int first = FEWEST_BEFORE; first < series.values().size(); first++) {
      Optional<Rise> rise =
          series.values().get(first) < least
              ? Optional.empty()
              : from(series, first, sensitivity.get());
      if (rise.isPresent() && rise.get().until().plusSeconds(RECENT_SECONDS).isAfter(now)) {
        return rise;
      }
    }
    return Optional.empty();
  }

  /**
   * Of a series that cannot have existed before this time, because what it counts was impossible
   * until then.
   */
  public static Optional<Rise> fromZero(Series series, Instant possible, Instant now) {
    double threshold = series.signal().sensitivity().orElseThrow().step();
    Instant since = series.start();
    OptionalDouble lately = series.median(now.minusSeconds(SHORTEST_SECONDS), now);
    if (since.isBefore(possible)
        || lately.orElse(0) < threshold
        || since.plusSeconds(SHORTEST_SECONDS).isAfter(series.end())) {
      return Optional.empty();
    }
    return Optional.of(
        new Rise(series, 0, lately.orElseThrow(), threshold, since, series.end(), false));
  }

  private static Optional<Rise> from(Series series, int first, Signal.Sensitivity sensitivity) {
    List<Long> times = series.times();
    double[] before =
        series.values().subList(0, first).stream()
            .mapToDouble(Double::doubleValue)
            .sorted()
            .toArray();
    double usual = before[first / 2];
    // The lower quartile, since a program's start leaves high values in the time before.
    double spread = usual - before[first / 4];
    double threshold =
        Math.max(
            usual * sensitivity.factor(), usual + Math.max(sensitivity.step(), SPREADS * spread));
    if (series.values().get(first) < threshold) {
      return Optional.empty();
    }
    int last = lastAbove(series, first, threshold);
    long lasts = times.get(last) - times.get(first);
    long compared = times.get(first) - times.getFirst();
    // An average over a window stretches a single slow request to the length of the window.
    if (lasts < Math.max(SHORTEST_SECONDS, series.window() + 15)
        || compared < SHORTEST_BEFORE_SECONDS
        || lasts > compared * LONGEST_RATIO) {
      return Optional.empty();
    }
    Instant since = Instant.ofEpochSecond(times.get(first));
    double level = series.median(since, Instant.ofEpochSecond(times.get(last))).orElseThrow();
    if (series.signal() == Signal.LATENCY) {
      // A repair seldom brings the very latency from before back.
      double bearable = usual + Math.min(UNNOTICED_SECONDS, (level - usual) / 10);
      while (last > first && series.values().get(last) < bearable) {
        last--;
      }
    }
    Instant until = Instant.ofEpochSecond(times.get(last));
    double peaks = before[first * 9 / 10];
    boolean habit = first >= ENOUGH_FOR_HABITS && peaks >= threshold && peaks * 1.5 > level;
    return level < threshold || habit
        ? Optional.empty()
        : Optional.of(
            new Rise(series, usual, level, threshold, since, until, last < times.size() - 2));
  }

  /** Two values in a row may be under the threshold. */
  private static int lastAbove(Series series, int first, double threshold) {
    int last = first;
    for (int i = first + 1; i < series.values().size() && i - last <= 3; i++) {
      if (series.values().get(i) >= threshold) {
        last = i;
      }
    }
    return last;
  }

  public double growth() {
    return level - usual;
  }

  public Duration duration() {
    return Duration.between(since, until);
  }

  /**
   * How much earlier it may have begun than the series shows, because of its window and its steps.
   */
  public Duration blur() {
    int first = series.times().indexOf(since.getEpochSecond());
    return Duration.ofSeconds(
        series.window() + since.getEpochSecond() - series.times().get(Math.max(0, first - 1)));
  }

  /** As far as the two series can tell, it did not begin after the other. */
  public boolean beganBy(Rise other) {
    return beganBy(other.since());
  }

  public boolean beganBy(Instant time) {
    return !since.minus(blur()).isAfter(time);
  }

  public boolean beganWith(Rise other) {
    return beganBy(other) && other.beganBy(this);
  }

  /** With both values, and its time. */
  public Text text() {
    return over
        ? Text.of(
            "diagnosis.rose-over",
            series.title(),
            series.shown(level),
            series.shown(usual),
            since,
            until)
        : Text.of(
            "diagnosis.rose", series.title(), series.shown(level), series.shown(usual), since);
  }
}
