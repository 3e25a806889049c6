package dev.tasuki.diagnosis.metrics;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * One way to get a signal from the series of a source.
 *
 * @param resource for CloudWatch, the type of AWS resource; else empty
 * @param divisor by whose sum the sum of the series is divided
 * @param scale turns its values into the unit of the signal
 * @param shipped false for a row of a team, whose other labels Tasuki does not know
 */
public record MetricRow(
    String source,
    Api api,
    String resource,
    MetricLabelNames labels,
    Signal signal,
    Term series,
    Optional<Term> divisor,
    double scale,
    boolean shipped) {
  /** Who is asked. */
  public enum Api {
    @JsonProperty("prometheus")
    PROMETHEUS,
    @JsonProperty("datadog")
    DATADOG,
    @JsonProperty("cloudwatch")
    CLOUDWATCH
  }

  /** How the samples of a series are read. */
  public enum Form {
    GAUGE,
    /** A counter, by its increase in a second. */
    RATE,
    /** Buckets, by their 90th percentile. */
    HISTOGRAM
  }

  /**
   * Series, and how they are read.
   *
   * @param or selects more series of the same metric; one that both select counts once
   */
  public record Term(Form form, MetricSelector selector, Optional<MetricSelector> or) {}

  /**
   * Its series are some of the divisor's, so that they count as 0 where the divisor has a value and
   * they have none.
   */
  public boolean isShareOfDivisor() {
    return divisor
        .filter(whole -> whole.selector().name().equals(series.selector().name()))
        .isPresent();
  }

  /** The series without which the row has no value. */
  public MetricSelector needed() {
    return (isShareOfDivisor() ? divisor.orElseThrow() : series).selector();
  }
}
