package dev.tasuki.activities.aws.generic;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.JoinedPages;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.aws.ReadMetric;
import dev.tasuki.catalogue.aws.ReadMetric.Input;
import dev.tasuki.catalogue.aws.ReadMetric.MetricPoint;
import dev.tasuki.catalogue.aws.ReadMetric.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Reads one metric of CloudWatch, over a window that ends now. */
public final class ReadMetricHandler implements ReadingHandler<Input, Output> {
  private final AwsCalls aws;
  private final InstantSource clock;

  public ReadMetricHandler(AwsCalls aws, InstantSource clock) {
    this.aws = aws;
    this.clock = clock;
  }

  @Override
  public Output read(Input input, Attempt attempt) {
    List<String> requestIds = new ArrayList<>();
    AwsAnswer answer =
        JoinedPages.read(
            query(input),
            ReadMetric.MOST_POINTS,
            () -> true,
            call -> {
              AwsAnswer page = aws.read(attempt, call);
              requestIds.add(page.requestId());
              return page;
            });
    List<String> states = answer.texts("metricDataResults.statusCode");
    List<String> times = answer.texts("metricDataResults.timestamps");
    List<Object> values = answer.values("metricDataResults.values");
    // These come with status 200, and must not pass for a metric without data.
    if (states.contains("Forbidden")
        || states.contains("InternalError")
        || answer.bool(JoinedPages.TRUNCATED)
        || times.size() != values.size()) {
      throw new RunbookException(
          states.contains("Forbidden") ? RunbookError.TARGET_DENIED : RunbookError.TARGET_TRANSIENT,
          Text.of("metric.partial", input.metric(), String.join(", ", new TreeSet<>(states))));
    }
    List<MetricPoint> points =
        IntStream.range(0, times.size())
            .mapToObj(i ->
                new MetricPoint(
                    Instant.parse(times.get(i)), ((Number) values.get(i)).doubleValue()))
            .sorted(Comparator.comparing(MetricPoint::at))
            .toList();
    if (points.isEmpty()) {
      return new Output(false, 0, 0, 0, 0, 0, points, requestIds);
    }
    DoubleSummaryStatistics all =
        points.stream().mapToDouble(MetricPoint::value).summaryStatistics();
    return new Output(
        true,
        points.getLast().value(),
        all.getMin(),
        all.getMax(),
        all.getAverage(),
        all.getSum(),
        points,
        requestIds);
  }

  private AwsCall query(Input input) {
    long periods = input.window().dividedBy(input.period());
    if (input.period().toSecondsPart() != 0 || periods < 1 || periods > ReadMetric.MOST_POINTS) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          Text.of(
              "metric.period",
              DurationText.write(input.period()),
              DurationText.write(input.window())));
    }
    // Whole periods only: the sum of one that has just begun would look like a drop.
    Instant end = clock.instant().truncatedTo(ChronoUnit.MINUTES);
    List<Map<String, String>> dimensions =
        input.dimensions().entrySet().stream()
            .map(one -> Map.of("name", one.getKey(), "value", one.getValue()))
            .toList();
    Map<String, Object> metric =
        Map.of(
            "namespace", input.namespace(), "metricName", input.metric(), "dimensions", dimensions);
    Map<String, Object> statistic =
        Map.of("metric", metric, "period", input.period().toSeconds(), "stat", input.statistic());
    return AwsCall.of(
            "cloudwatch",
            "GetMetricData",
            Map.of("metricDataQueries", List.of(Map.of("id", "metric", "metricStat", statistic))))
        .with("startTime", end.minus(input.period().multipliedBy(periods)))
        .with("endTime", end)
        .inRegion(input.region());
  }
}
