package dev.tasuki.starter.console.status;

import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.values.error.RunbookError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The status page. Each part is read by itself.
 *
 * @param readiness absent inside where no night was checked
 */
public record StatusPage(
    Reading<SwitchesAnswer> switches,
    Reading<List<Breaker>> breakers,
    Reading<RunLocks.Page> locks,
    Reading<Optional<ReadinessReport>> readiness,
    Reading<List<OnCallView>> onCall,
    Reading<List<ScheduleSummary>> schedules,
    StatusForms forms) {

  public boolean lacksWorker() {
    return Stream.of(switches, breakers, locks)
        .flatMap(part -> part.failure().stream())
        .anyMatch(failure -> failure.code().equals(RunbookError.NO_WORKER.id()));
  }

  public Optional<Pause> everythingPaused() {
    return switches.value().stream()
        .flatMap(it -> it.paused().stream())
        .filter(it -> it.scope() == SwitchScope.EVERYTHING)
        .findFirst();
  }
}
