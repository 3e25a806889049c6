package dev.tasuki.incidents.report;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.values.type.MomentText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The duration of each stage of a response; absent if it has not happened or its time is unknown.
 *
 * @param detect from occurrence to detection
 * @param answer from the opening, when responders are paged, to the first acknowledgement; if a
 *     user opened the incident, from the first page that somebody else acknowledged
 * @param contain from detection to the time that responders entered, or else to the phase {@code
 *     mitigating}
 * @param mitigate from detection to {@code monitoring}
 * @param resolve from detection to resolution
 */
public record ResponseTimes(
    Optional<Duration> detect,
    Optional<Duration> answer,
    Optional<Duration> contain,
    Optional<Duration> mitigate,
    Optional<Duration> resolve) {

  /** A phase that was skipped has no time; after a relapse a phase counts anew. */
  public static ResponseTimes of(IncidentView view) {
    Instant detected = view.detected();
    return new ResponseTimes(
        occurred(view).map(at -> between(at, detected)),
        answer(view),
        moment(view, "contained")
            .or(() -> reached(view, IncidentPhase.MITIGATING))
            .map(at -> between(detected, at)),
        reached(view, IncidentPhase.MONITORING).map(at -> between(detected, at)),
        reached(view, IncidentPhase.RESOLVED).map(at -> between(detected, at)));
  }

  /**
   * The time to acknowledge. A user who opens an incident is its commander at once, so taking
   * command from that user is not an acknowledgement.
   */
  private static Optional<Duration> answer(IncidentView view) {
    boolean commanded = false;
    Instant called = view.opened();
    for (IncidentEntry entry : view.log()) {
      boolean taken = entry.kind() == Kind.COMMAND_TAKEN;
      if (entry.by().equals(view.openedBy()) && taken) {
        commanded = true;
      } else if (commanded && entry.kind() == Kind.CALLED) {
        called = entry.at();
      } else if (!entry.by().equals(view.openedBy())
          && (entry.kind() == Kind.ACKNOWLEDGED || (taken && !commanded))) {
        return Optional.of(between(called, entry.at()));
      }
    }
    return Optional.empty();
  }

  /** By the names of the components, in their order. */
  Map<String, Optional<Duration>> byName() {
    Map<String, Optional<Duration>> named = new LinkedHashMap<>();
    named.put("detect", detect);
    named.put("answer", answer);
    named.put("contain", contain);
    named.put("mitigate", mitigate);
    named.put("resolve", resolve);
    return named;
  }

  static Optional<Instant> occurred(IncidentView view) {
    return moment(view, "occurred");
  }

  private static Optional<Instant> moment(IncidentView view, String field) {
    return Optional.ofNullable(view.fields().get(field)).flatMap(MomentText::parse);
  }

  private static Optional<Instant> reached(IncidentView view, IncidentPhase wanted) {
    Optional<Instant> since = Optional.empty();
    for (IncidentEntry entry : view.log()) {
      if (entry.kind() == Kind.PHASE) {
        int order = IncidentPhase.of(entry.subject()).map(it -> it.compareTo(wanted)).orElse(-1);
        if (order < 0) {
          since = Optional.empty();
        } else if (order == 0 && since.isEmpty()) {
          since = Optional.of(entry.at());
        }
      }
    }
    return since;
  }

  static Duration between(Instant from, Instant until) {
    return until.isBefore(from)
        ? Duration.ZERO
        : Duration.between(from, until).truncatedTo(ChronoUnit.SECONDS);
  }
}
