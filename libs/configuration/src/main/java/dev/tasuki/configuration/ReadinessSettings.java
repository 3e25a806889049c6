package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.runs.start.Mode;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * {@code readiness}: runbooks are tried each night, and users hear in the morning what would not
 * work.
 *
 * @param runbooks ids; empty for all
 * @param targets empty for all
 * @param mode {@code diagnose} or {@code dry-run}
 */
public record ReadinessSettings(
    LocalTime at,
    LocalTime reportAt,
    ZoneId zone,
    Mode mode,
    List<String> runbooks,
    List<String> targets,
    List<Sample> samples) {
  /** Who asks for these runs. */
  public static final String REQUESTER = "readiness:nightly";

  public ReadinessSettings {
    runbooks = List.copyOf(runbooks);
    targets = List.copyOf(targets);
    samples = List.copyOf(samples);
  }

  /**
   * Parameters to try a runbook with.
   *
   * @param targets empty for all
   * @param with as they are typed on a command line
   */
  public record Sample(String runbook, List<String> targets, SortedMap<String, String> with) {
    public Sample {
      targets = List.copyOf(targets);
      with = SortedMaps.copyOf(with);
    }
  }

  /** The first sample that fits. */
  public Optional<Sample> sample(String runbook, String target) {
    return samples.stream()
        .filter(sample -> sample.runbook().equals(runbook))
        .filter(sample -> sample.targets().isEmpty() || sample.targets().contains(target))
        .findFirst();
  }
}
