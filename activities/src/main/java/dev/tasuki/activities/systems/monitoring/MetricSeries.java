package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.alert.QueryPrometheus.Output;
import dev.tasuki.catalogue.alert.QueryPrometheus.Point;
import dev.tasuki.catalogue.alert.QueryPrometheus.Sample;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes a bounded answer of series. JSON has only finite numbers. */
final class MetricSeries {
  private static final int MOST_SERIES = 100;
  private static final int MOST_POINTS = 5_000;

  private MetricSeries() {}

  /**
   * Of pairs of time and value. A gap or NaN is left out, and an infinity is the largest number.
   *
   * @param millis in one unit of their times
   */
  static List<Point> points(List<SystemAnswer> pairs, int millis) {
    return pairs.stream()
        .filter(pair -> pair.has("/1"))
        .map(pair ->
            new Point(
                Instant.ofEpochMilli(Math.round(number(pair, "/0") * millis)), number(pair, "/1")))
        .filter(point -> !Double.isNaN(point.value()))
        .toList();
  }

  private static double number(SystemAnswer pair, String pointer) {
    return finite(pair.parsed(pointer, text -> Double.valueOf(text.replace("Inf", "Infinity"))));
  }

  private static double finite(double value) {
    return Math.clamp(value, -Double.MAX_VALUE, Double.MAX_VALUE);
  }

  /** Empty for a series without a value. */
  static Optional<Sample> sample(Map<String, String> labels, List<Point> points, boolean overTime) {
    if (points.isEmpty()) {
      return Optional.empty();
    }
    DoubleSummaryStatistics all = points.stream().mapToDouble(Point::value).summaryStatistics();
    return Optional.of(
        new Sample(
            MetricLabels.bounded(labels),
            points.getLast().value(),
            all.getMin(),
            all.getMax(),
            finite(all.getAverage()),
            overTime ? points : List.of()));
  }

  static Output output(String system, List<Sample> samples, List<String> warnings) {
    int points = samples.stream().mapToInt(sample -> sample.points().size()).sum();
    if (samples.size() > MOST_SERIES || points > MOST_POINTS) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("metric.many", system, samples.size(), points, MOST_SERIES, MOST_POINTS));
    }
    return new Output(
        !samples.isEmpty(), samples.isEmpty() ? 0 : samples.getFirst().value(), samples, warnings);
  }
}
