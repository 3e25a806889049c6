package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * When a schedule starts a runbook.
 *
 * @param cron five fields
 * @param zone an IANA time zone
 * @param jitter a run begins up to so much later; absent for none
 * @param overlap absent for {@code skip}
 * @param catchUp how late a run may still begin after an outage; absent for one hour
 */
public record Schedule(
    String cron,
    String zone,
    Optional<Duration> jitter,
    Optional<Overlap> overlap,
    Optional<Duration> catchUp,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean paused) {
  /** What happens when a run is due and the one before is still open. */
  public enum Overlap {
    SKIP,
    WAIT,
    ALLOW;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** How long after its time a run may begin. */
  public Duration window() {
    return catchUp.orElse(Duration.ofHours(1)).plus(jitter.orElse(Duration.ZERO));
  }
}
