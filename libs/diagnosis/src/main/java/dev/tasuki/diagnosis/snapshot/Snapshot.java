package dev.tasuki.diagnosis.snapshot;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.log.LogDigest;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.metrics.Series;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What was read of a cluster at one time. It holds no value of a Secret, and can be written as
 * JSON.
 *
 * @param logs by the {@link Read#key} of each
 * @param answered the keys of the reads that were answered in full
 * @param unchecked what a diagnosis can do without, and could not read: metrics and kinds of custom
 *     resources
 */
public record Snapshot(
    Instant at,
    Diagnose.Input asked,
    List<ApiObject> objects,
    Map<String, List<LogEvent>> logs,
    List<String> answered,
    List<Unread> unread,
    List<Series> series,
    List<Unread> unchecked) {
  /** One without metrics. */
  public Snapshot(
      Instant at,
      Diagnose.Input asked,
      List<ApiObject> objects,
      Map<String, List<LogEvent>> logs,
      List<String> answered,
      List<Unread> unread) {
    this(at, asked, objects, logs, answered, unread, List.of(), List.of());
  }

  public Snapshot {
    series = series.stream().sorted(Comparator.comparing(Series::key)).toList();
    unchecked = unchecked.stream().distinct().sorted(Comparator.comparing(Unread::what)).toList();
    objects = objects.stream().distinct().sorted(Comparator.comparing(ApiObject::key)).toList();
    logs =
        logs.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, log -> LogDigest.ofStored(log.getValue())));
    answered = answered.stream().sorted().toList();
    unread = unread.stream().sorted(Comparator.comparing(Unread::what)).toList();
  }
}
