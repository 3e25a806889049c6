package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.snapshot.Read;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Supplies time series for a diagnosis. */
@FunctionalInterface
public interface MetricSource {
  /**
   * What it has, within a few seconds. What it could not read is named in the answer, or thrown if
   * that is everything.
   */
  Found read(Read.Metrics read, MetricTable table, Instant now);

  /** The series that were read, and the reads that failed. */
  record Found(List<Series> series, List<Unread> unchecked) {
    public static final Found NOTHING = new Found(List.of(), List.of());

    /** Of the series with one key, the first is kept. */
    public Found {
      Set<String> keys = new HashSet<>();
      series = series.stream().filter(one -> keys.add(one.key())).toList();
      unchecked = List.copyOf(unchecked);
    }
  }
}
