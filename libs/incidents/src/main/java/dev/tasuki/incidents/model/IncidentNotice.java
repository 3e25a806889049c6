package dev.tasuki.incidents.model;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.tasuki.incidents.rule.PagingMethod;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A notification to send by one paging method.
 *
 * @param key the idempotency key, unique across incidents
 * @param to members, and groups with {@code @}; empty to address the channel
 * @param subject depends on the kind
 * @param entry the log entry, for {@link Kind#LOGGED}
 * @param round the round of a page, from 1; otherwise 0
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

  /** The idempotency key of one round of a page. */
  public static String callKey(String incident, String call, int round, PagingMethod way) {
    return incident + ":" + call + ":" + round + ":" + way.word();
  }

  /** What it is about. */
  public enum Kind {
    /** A page that needs an acknowledgement; the subject is the page's id. */
    CALL,
    /** A page that asks somebody to take command; the subject is the page's id. */
    CALL_TO_COMMAND,
    /** Tells the pager that the page with this id has ended, with all its rounds. */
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
