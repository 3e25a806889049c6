package dev.tasuki.starter.readiness;

import dev.tasuki.configuration.ReadinessSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Starts the nightly readiness checks, and reports the latest results. */
@Singleton
public final class NightlyChecks {
  private static final Duration CATCH_UP = Duration.ofHours(4);

  private final Optional<ReadinessSettings> settings;
  private final WorkflowClient client;
  private final ReadinessPairs pairs;
  private final RunViewers viewers;
  private final Clock clock;

  NightlyChecks(
      TasukiConfiguration configuration,
      WorkflowClient client,
      ReadinessPairs pairs,
      RunViewers viewers,
      Clock clock) {
    this.settings = configuration.readiness();
    this.client = client;
    this.pairs = pairs;
    this.viewers = viewers;
    this.clock = clock;
  }

  public static Schedule schedule(ReadinessSettings settings) {
    return new Schedule(
        "%s %s * * *".formatted(settings.at().getMinute(), settings.at().getHour()),
        settings.zone().getId(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(CATCH_UP),
        false);
  }

  /** Once for each night, however often it is called. */
  public void begin(Instant night) {
    Instant morning = morning(settings.orElseThrow(), night);
    Instant until = Collections.max(List.of(morning, clock.instant().plus(Duration.ofHours(1))));
    StarterTasks.startOnce(
        client,
        ReadinessWorkflow.TYPE,
        idOf(night),
        new ReadinessWorkflow.Night(morning, until, "", pairs.opening(night)));
  }

  private static Instant morning(ReadinessSettings settings, Instant night) {
    return LocalDate.ofInstant(night, settings.zone())
        .plusDays(settings.reportAt().isBefore(settings.at()) ? 1 : 0)
        .atTime(settings.reportAt())
        .atZone(settings.zone())
        .toInstant();
  }

  /** When the last night began, by the starter's clock; empty where none is configured. */
  Optional<Instant> latest() {
    return settings.flatMap(
        nightly -> ScheduleTimes.of(schedule(nightly)).due(clock.instant(), Duration.ofDays(2)));
  }

  /**
   * What the last night has found so far, of what the person may view.
   *
   * @throws RunbookException {@code RUN_UNKNOWN} where nothing was checked
   */
  public ReadinessReport last(Person person) {
    String id = idOf(latest().orElseThrow(NightlyChecks::none));
    try {
      return client
          .newWorkflowStub(ReadinessWorkflow.class, id)
          .report()
          .only(one -> viewers.mayView(person, one.runbook(), one.target()));
    } catch (RuntimeException e) {
      RunbookException failure = TemporalFailures.ofServer(e, id);
      throw failure.error() == RunbookError.RUN_UNKNOWN ? none() : failure;
    }
  }

  private static RunbookException none() {
    return new RunbookException(RunbookError.RUN_UNKNOWN, Text.of("readiness.none"));
  }

  private static String idOf(Instant night) {
    return ReadinessWorkflow.TYPE + ":" + night;
  }
}
