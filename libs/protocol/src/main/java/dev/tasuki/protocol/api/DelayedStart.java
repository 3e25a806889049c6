package dev.tasuki.protocol.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A start that was requested for a later time.
 *
 * @param id the last part of {@code run}
 * @param run the id that its run has, or will have
 * @param messageText who has cancelled it, or why it has not started; otherwise empty
 */
public record DelayedStart(
    String id,
    String run,
    String runbook,
    Target target,
    String mode,
    SortedMap<String, Object> parameters,
    String reason,
    String requester,
    Instant at,
    State state,
    @WithEnglish("message") Text messageText) {
  public DelayedStart {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  /** What has become of it. */
  public enum State {
    @JsonProperty("waiting")
    WAITING,
    @JsonProperty("started")
    STARTED,
    @JsonProperty("cancelled")
    CANCELLED,
    /** It was refused when its time came, or that time was missed. */
    @JsonProperty("not-started")
    NOT_STARTED;

    public Text inWords() {
      return switch (this) {
        case WAITING -> Text.of("delayed.state.waiting");
        case STARTED -> Text.of("delayed.state.started");
        case CANCELLED -> Text.of("delayed.state.cancelled");
        case NOT_STARTED -> Text.of("delayed.state.not-started");
      };
    }
  }

  /** A time for the reader, with the name of its zone. */
  public static String time(Instant at, ZoneId zone) {
    return ScheduleSummary.time(at, zone.getId());
  }

  /** Whether it belongs beside a list of runs: it is still to come, or has failed to. */
  @JsonIgnore
  public boolean isNews() {
    return state == State.WAITING || state == State.NOT_STARTED;
  }

  public DelayedStart ended(State end, Text why) {
    return new DelayedStart(
        id, run, runbook, target, mode, parameters, reason, requester, at, end, why);
  }
}
