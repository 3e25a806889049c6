package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code aws.metric}: one metric of CloudWatch. The window ends at the last whole minute before
 * each poll, so it moves on under {@code until}. Where there is no data, all numbers are 0: test
 * {@code found} too.
 */
public final class ReadMetric {
  public static final int MOST_POINTS = 1_000;

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.metric", Input.class, Output.class)
          .summary("Reads a CloudWatch metric over a window that ends now.")
          .onAccount()
          .iam("cloudwatch:GetMetricData")
          .manual(
              "aws cloudwatch get-metric-statistics --namespace ${input.namespace} --metric-name ${input.metric} --statistics ${input.statistic} --dimensions DIMENSIONS --period SECONDS --start-time START --end-time NOW")
          .build();

  private ReadMetric() {}

  public record Input(
      @Describe(value = "The metric's namespace.", example = "AWS/RDS")
          @Bounds(min = "1", max = "255")
          String namespace,
      @Describe(value = "The metric's name.", example = "CPUUtilization")
          @Bounds(min = "1", max = "255")
          String metric,
      @Describe(value = "All of its dimensions.", example = "{ DBInstanceIdentifier: orders-1 }")
          @Preset("{}")
          @Bounds(max = "30")
          Map<String, String> dimensions,
      @Describe(
              value = "What is taken of each period; also a percentile such as `p99`.",
              example = "Maximum")
          @Preset("Average")
          @Bounds(pattern = "Average|Sum|Minimum|Maximum|SampleCount|p[0-9]{1,2}([.][0-9]{1,2})?")
          String statistic,
      @Describe(value = "How far back each read goes.", example = "1h")
          @Preset("15m")
          @Bounds(min = "1m", max = "455d")
          Duration window,
      @Describe(value = "The time of one point, in whole minutes.", example = "5m")
          @Preset("1m")
          @Bounds(min = "1m", max = "1d")
          Duration period,
      @SameAs(CallAws.Input.class) String region) {
    public Input {
      dimensions = Collections.unmodifiableSortedMap(new TreeMap<>(dimensions));
    }
  }

  @TypeName("aws.ReadMetric.Output")
  public record Output(
      @Describe(value = "There is a value.", example = "true") boolean found,
      @Describe(value = "The value of the latest point.", example = "41.5") double value,
      @Describe(value = "The lowest of the points.", example = "38.0") double min,
      @Describe(value = "The highest of the points.", example = "97.0") double max,
      @Describe(value = "The mean of the points.", example = "52.5") double average,
      @Describe(value = "The sum of the points.", example = "787.5") double sum,
      @Describe(
              value = "The periods that have data, oldest first.",
              example = "[ { at: 2026-11-22T09:00:00Z, value: 41.5 } ]")
          @Bounds(max = "1000")
          List<MetricPoint> points,
      @Describe(
              value = "AWS's ids of the requests.",
              example = "[ 7a62c49f-347e-4fc4-9331-6e8eEXAMPLE ]")
          @Bounds(max = "200")
          List<String> requestIds) {
    public Output {
      points = List.copyOf(points);
      requestIds = List.copyOf(requestIds);
    }
  }

  /** One period. */
  @TypeName("aws.ReadMetric.MetricPoint")
  public record MetricPoint(
      @Describe(value = "When it began.", example = "2026-11-22T09:00:00Z") Instant at,
      @Describe(value = "Its value.", example = "41.5") double value) {}
}
