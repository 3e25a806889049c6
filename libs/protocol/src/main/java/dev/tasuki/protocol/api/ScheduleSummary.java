package dev.tasuki.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One line of {@code GET /api/v1/schedules}.
 *
 * @param runbook empty for the nightly readiness, as is {@code target}
 * @param noteText why it is paused, or why it starts nothing
 * @param skipped times that were left out since the run before was still open
 * @param missed times that Temporal was away for longer than {@code catch-up}
 * @param results the last ones, the newest first
 * @param problem the latest result that needed attention, until a later start succeeds
 * @param failures the number of starts that have needed attention since the last recovery
 * @param outlook whether the next start will be skipped or will need a person
 */
public record ScheduleSummary(
    String id,
    String runbook,
    String target,
    String start,
    String cron,
    String zone,
    State state,
    @WithEnglish("note") Text noteText,
    Optional<Instant> next,
    long skipped,
    long missed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ScheduleResult> results,
    Optional<Instant> lastSuccess,
    Optional<ScheduleResult> problem,
    long failures,
    Optional<Outlook> outlook) {
  public ScheduleSummary {
    results = List.copyOf(results);
  }

  /** Whether it belongs in the inbox. Whoever has paused a schedule knows about it. */
  public boolean needsAttention() {
    return state == State.REFUSED
        || (state != State.PAUSED && problem.isPresent())
        || outlook.filter(Outlook::needsAttention).isPresent();
  }

  /** Whole sentences about what is wrong, and about the next start. */
  public List<Text> warnings() {
    return Stream.of(
            noteText.isEmpty() ? problemInWords() : noteText, failuresInWords(), outlookInWords())
        .filter(it -> !it.isEmpty())
        .toList();
  }

  /** Empty if there is nothing to say about the next start. */
  public Text outlookInWords() {
    return outlook.map(Outlook::messageText).orElse(Text.EMPTY);
  }

  /** Its runbook, and its target if it has one. */
  public String subject() {
    return Target.after(runbook, target);
  }

  /** A time in the zone of the schedule, with the name of that zone. */
  public String time(Instant at) {
    return time(at, zone);
  }

  public static String time(Instant at, String zone) {
    return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm VV").format(at.atZone(ZoneId.of(zone)));
  }

  /** The states of the last three results. */
  public Text resultsInWords() {
    if (results.isEmpty()) {
      return runbook.isEmpty() ? Text.EMPTY : Text.of("schedules.no-results");
    }
    return Text.of(
        "schedules.results",
        Text.join(" / ", results.stream().limit(3).map(ScheduleResult::inWords).toList()),
        time(results.getFirst().at()));
  }

  /** What is wrong; empty if nothing is. */
  public Text problemInWords() {
    return problem
        .map(it -> it.messageText().isEmpty() ? it.inWords() : it.messageText())
        .orElse(Text.EMPTY);
  }

  /** How often something was wrong, and when the schedule last worked; empty if nothing is. */
  public Text failuresInWords() {
    if (problem.isEmpty()) {
      return Text.EMPTY;
    }
    return Text.of(
        "schedules.failures",
        failures,
        lastSuccess
            .map(at -> Text.of("schedules.last-success", time(at)))
            .orElseGet(() -> Text.of("schedules.no-success")));
  }

  /**
   * What is known about the next start.
   *
   * @param needsAttention whether it is meant to need nobody, and will not run that way
   */
  public record Outlook(boolean needsAttention, @WithEnglish("message") Text messageText) {}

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
