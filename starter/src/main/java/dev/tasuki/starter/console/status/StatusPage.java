package dev.tasuki.starter.console.status;

import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.lock.RunLocks;
import java.util.List;
import java.util.Optional;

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
    StatusForms forms) {

  public Optional<Pause> everythingPaused() {
    return switches.value().stream()
        .flatMap(it -> it.paused().stream())
        .filter(it -> it.scope() == SwitchScope.EVERYTHING)
        .findFirst();
  }
}
