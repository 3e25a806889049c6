package dev.tasuki.incidents.model;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.Locale;

/**
 * One line of an incident's log.
 *
 * @param number from 1, without gaps where nothing was left out
 * @param at when it was recorded
 * @param by a person, {@code run:ID} or {@code alert:NAME}; empty for what the incident did itself
 * @param subject what each kind says
 * @param detail the words of a person or a run; may be empty
 */
public record IncidentEntry(
    int number,
    Instant at,
    Kind kind,
    String by,
    String subject,
    @WithEnglish(value = "text", stored = true) Text detail) {
  /** The English, which a signed report and the journal hold. */
  public String text() {
    return detail.english();
  }

  /** What happened. The comments say what the subject is. */
  public enum Kind {
    /** The severity. */
    OPENED,
    /** The recipients of the page, separated by commas. */
    CALLED,
    /** The recipients of this round of the page, separated by commas. */
    CALLED_AGAIN,
    /** The paging method; the text lists the recipients. */
    REACHED,
    ACKNOWLEDGED,
    /**
     * The responder who is being paged, and is provisional commander until somebody acknowledges.
     */
    COMMAND_ASSIGNED,
    /** Who commanded before; empty for nobody. */
    COMMAND_TAKEN,
    /** To whom. */
    HAND_OVER_OFFERED,
    HAND_OVER_WITHDRAWN,
    /** The commander. */
    COMMANDER_SILENT,
    /** The commander. */
    COMMAND_TOO_LONG,
    /** The deputy. */
    DEPUTY,
    /** The new severity. */
    SEVERITY,
    /** The new severity. */
    RAISED_BY_TIME,
    /** The new phase. */
    PHASE,
    NEWS,
    OUTSIDE_NEWS,
    NEWS_OVERDUE,
    OUTSIDE_NEWS_OVERDUE,
    /** When it happened, in ISO 8601; empty for now. */
    FACT,
    /** The address or digest. */
    ATTACHED,
    /** The link's name. */
    LINK,
    /** The run, as of all kinds about runs. */
    RUN_JOINED,
    RUN_ASKS,
    RUN_APPROVED,
    RUN_DENIED,
    /** A form was answered, or a held step was given an order. */
    RUN_ANSWERED,
    RUN_HELD,
    RUN_CHANGED,
    RUN_UNDONE,
    RUN_DEBT,
    /** The text begins with the outcome. */
    RUN_ENDED,
    /** The action item's number, as of the next two. */
    TODO,
    TODO_TICKET,
    TODO_DONE,
    /** The field's name. */
    FIELD,
    /** The trigger. */
    AWARE,
    /** The regulatory notification, as of the next two. */
    DUTY_REPORTED,
    DUTY_WAIVED,
    DUTY_OVERDUE,
    /** How many things. */
    FOUND,
    /** What was settled. */
    SETTLED,
    /** The way; the text says who was not reached and why. */
    UNDELIVERED,
    CLOSED,
    /** The revision. */
    SIGNED;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
