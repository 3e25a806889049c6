package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The time that counts towards {@code max-duration}, which excludes waiting for users. */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class WorkTime {
  private Duration idle = Duration.ZERO;
  private Optional<Instant> idleSince = Optional.empty();
  private Optional<Instant> durationFrom = Optional.empty();

  public Duration spent(Instant now) {
    return Duration.between(durationFrom.orElse(now), idleSince.orElse(now)).minus(idle);
  }

  void start(Instant now) {
    durationFrom = Optional.of(now);
  }

  public void restart(Instant now) {
    start(now);
    idle = Duration.ZERO;
    idleSince = Optional.empty();
  }

  /** Call it after each event. */
  public void count(boolean works, Instant now) {
    if (works) {
      idle = idle.plus(Duration.between(idleSince.orElse(now), now));
      idleSince = Optional.empty();
    } else if (idleSince.isEmpty()) {
      idleSince = Optional.of(now);
    }
  }
}
