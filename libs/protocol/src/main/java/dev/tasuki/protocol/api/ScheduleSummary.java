package dev.tasuki.protocol.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Optional;

/**
 * One line of {@code GET /api/v1/schedules}.
 *
 * @param runbook empty for the nightly readiness, as is {@code target}
 * @param note why it is paused, or why it starts nothing
 * @param skipped times that were left out since the run before was still open
 * @param missed times that Temporal was away for longer than {@code catch-up}
 */
public record ScheduleSummary(
    String id,
    String runbook,
    String target,
    String start,
    String cron,
    String zone,
    State state,
    String note,
    Optional<Instant> next,
    long skipped,
    long missed,
    @Beside Text noteText) {
  public ScheduleSummary {
    noteText = Text.beside(note, noteText);
  }

  /** How a schedule stands. */
  public enum State {
    @JsonProperty("active")
    ACTIVE,
    @JsonProperty("paused")
    PAUSED,
    /** Temporal does not have it as it is written yet. */
    @JsonProperty("pending")
    PENDING,
    /** It cannot start its run. */
    @JsonProperty("refused")
    REFUSED
  }
}
