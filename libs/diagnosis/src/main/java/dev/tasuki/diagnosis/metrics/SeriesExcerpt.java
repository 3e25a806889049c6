package dev.tasuki.diagnosis.metrics;

import dev.tasuki.catalogue.alert.QueryPrometheus;
import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.values.message.ShortText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Cuts a series down to what a chart of its change needs. */
public final class SeriesExcerpt {
  private static final int POINTS = 40;
  private static final Duration BEFORE = Duration.ofMinutes(5);

  private SeriesExcerpt() {}

  public static KeptSeries of(Rise rise) {
    return of(rise.series(), rise.since(), rise.usual());
  }

  public static KeptSeries of(Trend trend) {
    return of(trend.series(), trend.since(), trend.from());
  }

  /** From as long before the change as it has lasted. */
  public static KeptSeries of(Series series, Instant since, double usual) {
    Duration before = Collections.max(List.of(BEFORE, Duration.between(since, series.end())));
    int count = series.between(since.minus(before), series.end()).size();
    int stride = Math.ceilDiv(count, POINTS);
    List<QueryPrometheus.Point> points = new ArrayList<>();
    for (int back = 0; back < count; back += stride) {
      int i = series.times().size() - 1 - back;
      points.addFirst(
          new QueryPrometheus.Point(
              Instant.ofEpochSecond(series.times().get(i)), series.values().get(i)));
    }
    return new KeptSeries(
        series.signal().word(),
        series.signal().unit().word(),
        ShortText.of(series.object(), 320),
        series.title().rendered(),
        since,
        usual,
        points);
  }
}
