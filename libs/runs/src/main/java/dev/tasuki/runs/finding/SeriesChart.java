package dev.tasuki.runs.finding;

import dev.tasuki.values.metrics.Unit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A series of a finding, placed in a box of {@value #WIDTH} by {@value #HEIGHT} whose origin is at
 * the top left.
 *
 * @param highest the value at the top of the box, with its unit; the bottom is zero
 * @param last the latest value, with its unit
 * @param usual the height of the value before the fault
 * @param limit whether {@code usual} is the threshold of an alert instead
 * @param onset where the series began to change
 * @param changes where the run has changed something
 */
public record SeriesChart(
    String title,
    Instant from,
    Instant until,
    String highest,
    String last,
    List<Spot> line,
    double usual,
    boolean limit,
    OptionalDouble onset,
    List<Double> changes) {
  public static final int WIDTH = 600;
  public static final int HEIGHT = 100;

  /** A point in the box. */
  public record Spot(double x, double y) {}

  /**
   * One for each series that has at least two values. That of the recovery comes first, and
   * replaces its earlier part.
   */
  public static List<SeriesChart> of(RunFinding finding, List<Instant> changes, Locale language) {
    Optional<RunFinding.Measured> later = finding.recovery().flatMap(RunFinding.Remeasured::series);
    Stream<RunFinding.Measured> others =
        finding.series().stream()
            .filter(one ->
                later
                    .filter(
                        it -> it.signal().equals(one.signal()) && it.object().equals(one.object()))
                    .isEmpty());
    return Stream.concat(later.stream(), others)
        .flatMap(series -> of(series, changes, language).stream())
        .toList();
  }

  /** Absent for a series of fewer than two values. */
  public static Optional<SeriesChart> of(
      RunFinding.Measured series, List<Instant> changes, Locale language) {
    List<RunFinding.Sample> points =
        series.points().stream().filter(point -> Double.isFinite(point.value())).toList();
    if (points.size() < 2 || !points.getFirst().at().isBefore(points.getLast().at())) {
      return Optional.empty();
    }
    Instant from = points.getFirst().at();
    Instant until = points.getLast().at();
    double highest =
        points.stream().mapToDouble(RunFinding.Sample::value).reduce(series.usual(), Math::max);
    ToDoubleFunction<Instant> x =
        at ->
            rounded(
                (double) WIDTH
                    * Duration.between(from, at).toMillis()
                    / Math.max(1, Duration.between(from, until).toMillis()));
    DoubleUnaryOperator y =
        value -> highest > 0 ? rounded(HEIGHT - HEIGHT * Math.max(0, value) / highest) : HEIGHT;
    Predicate<Instant> within = at -> !at.isBefore(from) && !at.isAfter(until);
    Unit unit = Unit.of(series.unit());
    return Optional.of(
        new SeriesChart(
            series.title().in(language),
            from,
            until,
            unit.shown(highest),
            unit.shown(points.getLast().value()),
            points.stream()
                .map(point -> new Spot(x.applyAsDouble(point.at()), y.applyAsDouble(point.value())))
                .toList(),
            y.applyAsDouble(series.usual()),
            series.signal().equals("alert"),
            Stream.of(series.since()).filter(within).mapToDouble(x).findFirst(),
            changes.stream().filter(within).map(x::applyAsDouble).distinct().toList()));
  }

  /** As the attribute {@code points} of SVG takes it. */
  public String points() {
    return line.stream().map(spot -> spot.x() + "," + spot.y()).collect(Collectors.joining(" "));
  }

  private static double rounded(double value) {
    return Math.round(value * 10) / 10.0;
  }
}
