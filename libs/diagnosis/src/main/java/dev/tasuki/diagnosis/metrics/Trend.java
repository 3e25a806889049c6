package dev.tasuki.diagnosis.metrics;

import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A series that keeps moving one way until its end: it has neither jumped once nor levelled off.
 *
 * @param from its value at {@code since}
 * @param perSecond negative if it falls
 */
public record Trend(Series series, Instant since, double from, double perSecond) {
  private static final List<Integer> MINUTES =
      List.of(120, 90, 60, 45, 30, 20, 15, 10, 8, 6, 5, 4, 3, 2);
  private static final Duration FRESH = Duration.ofMinutes(2);
  private static final int FEWEST_IN_A_THIRD = 3;

  /** Over the longest time for which that holds. */
  public static Optional<Trend> in(Series series, Instant now) {
    if (series.end().plus(FRESH).isBefore(now)) {
      return Optional.empty();
    }
    return MINUTES.stream()
        .flatMap(minutes -> over(series, Duration.ofMinutes(minutes)).stream())
        .findFirst();
  }

  private static Optional<Trend> over(Series series, Duration span) {
    Instant since = series.end().minus(span);
    Duration third = span.dividedBy(3);
    List<List<Double>> thirds =
        Stream.of(0, 1, 2)
            .map(i ->
                series.between(
                    since.plus(third.multipliedBy(i)), since.plus(third.multipliedBy(i + 1L))))
            .toList();
    if (series.times().getFirst() > since.getEpochSecond()
        || thirds.stream().anyMatch(values -> values.size() < FEWEST_IN_A_THIRD)) {
      return Optional.empty();
    }
    double early = slope(series, since, third) * third.toSeconds();
    double late = slope(series, since.plus(third), third) * third.toSeconds();
    double lately = series.last() - thirds.getLast().getFirst();
    boolean steady =
        early * late > 0 && late / early >= 0.5 && late / early <= 2.5 && lately / late >= 0.4;
    if (!steady || turnsBack(series.between(since, series.end()), late)) {
      return Optional.empty();
    }
    return Optional.of(
        new Trend(series, since, thirds.getFirst().getFirst(), late / third.toSeconds()));
  }

  /**
   * Whether a single step reverses more than the change over a third of the period, as noise,
   * garbage collection or compaction can.
   */
  private static boolean turnsBack(List<Double> values, double change) {
    return IntStream.range(1, values.size())
        .anyMatch(i -> (values.get(i - 1) - values.get(i)) / change > 1);
  }

  /**
   * Returns the change per second between the means of two consecutive thirds. Older samples lie
   * further apart, so their times are averaged too.
   */
  private static double slope(Series series, Instant since, Duration third) {
    Instant middle = since.plus(third);
    Instant until = middle.plus(third);
    return (mean(series.between(middle, until)) - mean(series.between(since, middle)))
        / (meanTime(series, middle, until) - meanTime(series, since, middle));
  }

  private static double meanTime(Series series, Instant from, Instant until) {
    return mean(
        series.times().stream()
            .filter(time -> time >= from.getEpochSecond() && time <= until.getEpochSecond())
            .toList());
  }

  private static double mean(List<? extends Number> values) {
    return values.stream().mapToDouble(Number::doubleValue).average().orElseThrow();
  }

  /** At its present speed; zero if it is there already. */
  public Duration timeTo(double value) {
    return Duration.ofSeconds(
        (long) Math.clamp((value - series.last()) / perSecond, 0, Integer.MAX_VALUE));
  }

  public Text text() {
    return Text.of(
        "diagnosis.trend", series.title(), series.shown(from), series.shownLast(), since);
  }
}
