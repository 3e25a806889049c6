package dev.tasuki.starter.status;

import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.alert.RecentAlerts;
import dev.tasuki.starter.breaker.Breakers;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.pause.Freezing;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.readiness.NightlyChecks;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.schedule.Schedules;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Calls the same services as the API, and leaves out what the user may not view. */
@Singleton
final class StarterStatusService implements StatusService {
  private final Switching switching;
  private final Freezing freezing;
  private final Breakers breakers;
  private final RunLocks locks;
  private final Schedules schedules;
  private final NightlyChecks nights;
  private final RecentAlerts recent;
  private final RunViewers viewers;

  StarterStatusService(
      Switching switching,
      Freezing freezing,
      Breakers breakers,
      RunLocks locks,
      Schedules schedules,
      NightlyChecks nights,
      RecentAlerts recent,
      RunViewers viewers) {
    this.switching = switching;
    this.freezing = freezing;
    this.breakers = breakers;
    this.locks = locks;
    this.schedules = schedules;
    this.nights = nights;
    this.recent = recent;
    this.viewers = viewers;
  }

  @Override
  public SwitchesAnswer switches(Person person) {
    return viewers.switches(person, switching.shown());
  }

  @Override
  public Answer freeze(Person person, FreezeRequest request) {
    return freezing.turn(person, request);
  }

  @Override
  public List<Breaker> breakers(Person person) {
    return viewers.breakers(person, breakers.list());
  }

  @Override
  public Answer close(Person person, CloseRequest request) {
    return breakers.close(person, request);
  }

  @Override
  public Answer take(Person person, TakeRequest request) {
    return viewers.answer(person, () -> locks.take(person, request));
  }

  @Override
  public List<ScheduleSummary> schedules(Person person) {
    return schedules.list(person);
  }

  @Override
  public Answer pause(Person person, ScheduleRequest request) {
    return schedules.pause(person, request);
  }

  @Override
  public Optional<ReadinessReport> readiness(Person person) {
    try {
      return Optional.of(nights.last(person));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.RUN_UNKNOWN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  @Override
  public Stream<AlertEntry> alerts(Person person) {
    return recent
        .list()
        .filter(entry -> viewers.mayView(person, entry.what().runbook(), entry.what().target()));
  }
}
