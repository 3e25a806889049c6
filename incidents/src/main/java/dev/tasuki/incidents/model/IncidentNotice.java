package dev.tasuki.incidents.model;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.tasuki.incidents.rule.PagingMethod;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that users are told, in one way.
 *
 * @param key names it among all incidents; sent again it is the same one
 * @param to members, and groups with {@code @}; empty for whoever reads the channel
 * @param subject what each kind says
 * @param entry of {@link Kind#LOGGED}
 * @param round of a call, from 1; otherwise 0
 */
public record IncidentNotice(
    String key,
    Kind kind,
    List<String> to,
    PagingMethod way,
    String subject,
    String text,
    Optional<IncidentEntry> entry,
    Optional<Instant> due,
    int round,
    Instant at) {
  public IncidentNotice {
    to = List.copyOf(to);
  }

  /** The key of one round of a call. */
  public static String callKey(String incident, String call, int round, PagingMethod way) {
    return incident + ":" + call + ":" + round + ":" + way.word();
  }

  /** What it is about. */
  public enum Kind {
    /** Somebody has to answer; the subject is the call's id. */
    CALL,
    /** Somebody has to take the command; the subject is the call's id. */
    CALL_TO_COMMAND,
    /** For pagers: the call of this id is over, with all its rounds. */
    CALL_OVER,
    /** An entry of the log that everybody should see. */
    LOGGED,
    NEWS_DUE,
    OUTSIDE_NEWS_DUE,
    /** The subject is the regulatory notification. */
    DUTY_DUE,
    /** The subject is the action item's number. */
    TODO_DUE;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
