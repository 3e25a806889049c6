package dev.tasuki.protocol.doctor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What health reports, as one series for each part. All series exist from the start, so that a rule
 * can tell a part without problems from a process that is not scraped.
 */
public final class HealthMetric {
  public static final String NAME = "tasuki.health.problems";
  public static final String DESCRIPTION =
      "Problems that /health/ready of this process reports now, by the part of tasuki.yml.";

  public static final String SLACK_SOCKET = "slack.socket";

  private static final String OTHER = "other";

  private final List<String> parts =
      new ArrayList<>(
          List.of(
              "journal", "journal.spool", "evidence.folder", "keys.history", SLACK_SOCKET, OTHER));
  private final Supplier<Stream<Diagnosis>> problems;

  /**
   * Of one process.
   *
   * @param clusters names of those that it checks
   * @param problems must not block
   */
  public HealthMetric(Collection<String> clusters, Supplier<Stream<Diagnosis>> problems) {
    this.problems = problems;
    for (String cluster : clusters) {
      parts.add("clusters." + cluster);
      parts.add("clusters." + cluster + ".kubeconfig");
    }
  }

  /** The values of the label {@code part}. */
  public List<String> parts() {
    return List.copyOf(parts);
  }

  /** The value of one series. */
  public long of(String part) {
    return problems
        .get()
        .map(Diagnosis::part)
        // One series and one alert rule for the payload store, wherever it is.
        .map(found -> found.equals("evidence.s3") ? "evidence.folder" : found)
        .filter(found -> part.equals(parts.contains(found) ? found : OTHER))
        .count();
  }
}
