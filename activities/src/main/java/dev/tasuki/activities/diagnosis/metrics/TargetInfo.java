package dev.tasuki.activities.diagnosis.metrics;

import com.google.re2j.Pattern;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the pods of OpenTelemetry's series, which by default only {@code target_info} names. */
final class TargetInfo {
  /** A scrape of the Collector that does not honour its labels renames them to the last two. */
  private static final String KEYS = "job,instance,exported_job,exported_instance";

  private TargetInfo() {}

  /** The jobs of the selected targets, so that a query need not read the whole cluster's series. */
  static List<String> jobs(PrometheusApi api, String targets, Instant now) {
    return api.at("count by (job) (%s)".formatted(targets), now).stream()
        .map(series -> series.texts("/metric").getOrDefault("job", ""))
        .sorted()
        .toList();
  }

  /** A matcher for exactly these jobs. Programs choose their names, so they are escaped. */
  static String matcher(List<String> jobs) {
    return matcher("job", jobs);
  }

  static String matcher(String label, List<String> values) {
    return label
        + "=~"
        + Json.write(values.stream().map(Pattern::quote).collect(Collectors.joining("|")));
  }

  /**
   * Adds the pod's label to the values of the selected targets. A target has two series for some
   * minutes after an attribute changes, which would fail the join without {@code topk}.
   */
  static String join(String values, String targets, String pod) {
    return "(%s) * on (%s) group_left (%s) topk by (%s) (1, %s)"
        .formatted(values, KEYS, pod, KEYS, targets);
  }
}
