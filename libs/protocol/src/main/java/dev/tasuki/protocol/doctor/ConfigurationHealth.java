package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.FileState;
import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.policy.OnCallSchedule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * What health and the metrics of a worker or starter say about its tasuki.yml and its on-call
 * schedules.
 */
public record ConfigurationHealth(LiveSettings live) {
  public static final String PART = "tasuki.yml";

  /** So many hexadecimal digits are exact as a floating-point number. */
  private static final int DIGITS = 12;

  public record Metric(String name, String description, Supplier<Number> value) {}

  /** Asks nobody. */
  public List<Diagnosis> problems() {
    FileState state = live.state();
    List<Diagnosis> found = new ArrayList<>();
    state
        .refused()
        .ifPresent(why ->
            found.add(
                Diagnosis.degraded(
                    PART,
                    "the changed file is refused, and %s stays in force: %s"
                        .formatted(state.shortDigest(DIGITS), why),
                    "correct it; tasuki check --config lists its errors")));
    if (!state.needsRestart().isEmpty()) {
      found.add(
          Diagnosis.degraded(
              PART,
              "changes to %s are not in force".formatted(String.join(", ", state.needsRestart())),
              "restart this process; \"tasuki server\" does so by itself"));
    }
    Instant now = Instant.now();
    for (OnCallSchedule schedule : live.people().duty().values()) {
      schedule
          .problems(now)
          .forEach(problem ->
              found.add(
                  Diagnosis.degraded(
                      schedule.part(), problem.english(), "tasuki on-call shows who is paged")));
    }
    return found;
  }

  public List<Metric> metrics() {
    return List.of(
        new Metric(
            "tasuki.configuration.hash",
            "The first 12 hexadecimal digits of the SHA-256 of the tasuki.yml in force.",
            () -> Long.parseLong(live.state().shortDigest(DIGITS), 16)),
        new Metric(
            "tasuki.configuration.refused",
            "1 while a changed tasuki.yml is refused, and the last good one stays in force.",
            () -> live.state().refused().isPresent() ? 1 : 0),
        new Metric(
            "tasuki.configuration.restart.needed",
            "1 while tasuki.yml has changes that only a restart applies.",
            () -> live.state().needsRestart().isEmpty() ? 0 : 1));
  }
}
