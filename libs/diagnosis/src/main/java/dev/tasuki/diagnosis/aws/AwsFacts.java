package dev.tasuki.diagnosis.aws;

import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;

/**
 * What CloudTrail, Health and CloudWatch said.
 *
 * @param trailGaps why changes may be missing; empty if none can be
 * @param healthGaps likewise for Health's events
 */
public record AwsFacts(
    List<TrailChange> changes,
    List<HealthEvent> events,
    List<Text> trailGaps,
    List<Text> healthGaps,
    List<Measured> series,
    List<Text> metricGaps) {
  public AwsFacts {
    series = List.copyOf(series);
    metricGaps = metricGaps.stream().distinct().toList();
    changes = changes.stream().distinct().toList();
    events = List.copyOf(events);
    trailGaps = trailGaps.stream().distinct().toList();
    healthGaps = healthGaps.stream().distinct().toList();
  }

  /** A call that changed the resource. */
  public record TrailChange(AwsResource resource, Instant at, String operation, String by) {}

  /**
   * An open event of the resource's service in its region.
   *
   * @param named Health lists this very resource as affected
   */
  public record HealthEvent(AwsResource resource, Instant since, String code, boolean named) {}

  /** A series of the resource. */
  public record Measured(AwsResource resource, Series series) {}
}
