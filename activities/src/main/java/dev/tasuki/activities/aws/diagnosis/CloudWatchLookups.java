package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.NoAwsAnswer;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import dev.tasuki.diagnosis.aws.AwsFacts;
import dev.tasuki.diagnosis.metrics.MetricRow;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the CloudWatch rows of the table of signals for a resource. */
final class CloudWatchLookups {
  private static final Duration HISTORY = Duration.ofHours(2);

  private final AwsCalls aws;
  private final Attempt attempt;
  private final Instant now;
  private final List<AwsFacts.Measured> series = new ArrayList<>();
  private final List<Text> gaps = new ArrayList<>();

  CloudWatchLookups(AwsCalls aws, Attempt attempt, Instant now) {
    this.aws = aws;
    this.attempt = attempt;
    this.now = now;
  }

  /** A worker that reaches CloudTrail may have no way to CloudWatch. It then tries once. */
  void ask(List<AwsResource> resources) {
    try {
      resources.forEach(this::ask);
    } catch (NoAwsAnswer e) {
      gaps.add(Text.of("aws-side.no-answer", "CloudWatch"));
    }
  }

  /**
   * An id may be that of an instance or of a cluster, so each dimension is tried until one has
   * data.
   */
  private void ask(AwsResource resource) {
    String type = Json.convert(resource.type(), String.class);
    Map<String, List<MetricRow>> byDimension =
        MetricTable.shipped().rows(MetricRow.Api.CLOUDWATCH).stream()
            .filter(row -> row.resource().equals(type))
            .collect(
                Collectors.groupingBy(
                    row -> row.labels().workload(), LinkedHashMap::new, Collectors.toList()));
    OptionalReads reads = new OptionalReads(aws, attempt, resource.region());
    for (List<MetricRow> rows : byDimension.values()) {
      List<Series> found = read(reads, resource, rows);
      found.forEach(one -> series.add(new AwsFacts.Measured(resource, one)));
      if (!found.isEmpty() || !reads.gaps().isEmpty()) {
        gaps.addAll(reads.gaps());
        return;
      }
    }
    if (!byDimension.isEmpty()) {
      gaps.add(Text.of("aws-side.no-metrics", resource.id()));
    }
  }

  private List<Series> read(OptionalReads reads, AwsResource resource, List<MetricRow> rows) {
    Function<MetricRow, RecentMetrics.Metric> metric =
        row ->
            new RecentMetrics.Metric(
                row.series().selector().name(),
                "Average",
                Map.of(row.labels().workload(), resource.id()));
    RecentMetrics read =
        new RecentMetrics(
            reads, rows.getFirst().source(), rows.stream().map(metric).toList(), now, HISTORY);
    return rows.stream()
        .flatMap(row ->
            Series.of(
                row,
                "",
                resource.id(),
                row.series().selector().name(),
                60,
                read.all(metric.apply(row)))
                .stream())
        .toList();
  }

  List<AwsFacts.Measured> series() {
    return series;
  }

  List<Text> gaps() {
    return gaps;
  }
}
