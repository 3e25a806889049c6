package dev.tasuki.incidents.model;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.incidents.rule.IncidentSeverity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What responders and runs say to an incident. A text that may be left out is empty then. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = IncidentCommand.Acknowledge.class, name = "acknowledge"),
  @JsonSubTypes.Type(value = IncidentCommand.StatusUpdate.class, name = "news"),
  @JsonSubTypes.Type(value = IncidentCommand.SetSeverity.class, name = "severity"),
  @JsonSubTypes.Type(value = IncidentCommand.SetPhase.class, name = "phase"),
  @JsonSubTypes.Type(value = IncidentCommand.HandOver.class, name = "hand-over"),
  @JsonSubTypes.Type(value = IncidentCommand.Take.class, name = "take"),
  @JsonSubTypes.Type(value = IncidentCommand.Deputy.class, name = "deputy"),
  @JsonSubTypes.Type(value = IncidentCommand.Call.class, name = "call"),
  @JsonSubTypes.Type(value = IncidentCommand.Fact.class, name = "fact"),
  @JsonSubTypes.Type(value = IncidentCommand.Attach.class, name = "attach"),
  @JsonSubTypes.Type(value = IncidentCommand.Link.class, name = "link"),
  @JsonSubTypes.Type(value = IncidentCommand.Join.class, name = "join"),
  @JsonSubTypes.Type(value = IncidentCommand.ActionItem.class, name = "todo"),
  @JsonSubTypes.Type(value = IncidentCommand.ActionItemTicket.class, name = "todo-ticket"),
  @JsonSubTypes.Type(value = IncidentCommand.ActionItemDone.class, name = "todo-done"),
  @JsonSubTypes.Type(value = IncidentCommand.Field.class, name = "field"),
  @JsonSubTypes.Type(value = IncidentCommand.Aware.class, name = "aware"),
  @JsonSubTypes.Type(value = IncidentCommand.Reported.class, name = "reported"),
  @JsonSubTypes.Type(value = IncidentCommand.Waive.class, name = "waive"),
  @JsonSubTypes.Type(value = IncidentCommand.Found.class, name = "found"),
  @JsonSubTypes.Type(value = IncidentCommand.Settle.class, name = "settle"),
  @JsonSubTypes.Type(value = IncidentCommand.Close.class, name = "close"),
  @JsonSubTypes.Type(value = IncidentCommand.Sign.class, name = "sign")
})
public sealed interface IncidentCommand {
  /**
   * Acknowledges the pages addressed to this responder. The first to acknowledge becomes the
   * incident commander.
   */
  record Acknowledge() implements IncidentCommand {}

  /** A status update, or a customer update if {@code outside} is true. */
  record StatusUpdate(String text, boolean outside) implements IncidentCommand {}

  /** Anybody raises it; only the commander lowers it, with a reason. */
  record SetSeverity(IncidentSeverity severity, String reason) implements IncidentCommand {}

  /** Any phase but {@code closed}; the text may be empty. */
  record SetPhase(IncidentPhase phase, String text) implements IncidentCommand {}

  /**
   * The commander offers the command, and keeps it until it is taken.
   *
   * @param to a person, or a group with {@code @}; the commander's own name withdraws an offer
   * @param hypothesis may be empty
   * @param next the next decision; may be empty
   */
  record HandOver(
      String to, String situation, String hypothesis, String next, Optional<Instant> nextAt)
      implements IncidentCommand {}

  /**
   * Takes the command that is offered; the text says back what was understood, and may be empty.
   */
  record Take(String text) implements IncidentCommand {}

  /** The commander names who is called first when another has to command. */
  record Deputy(String person) implements IncidentCommand {}

  /** Pages a member, or a group with {@code @}, repeatedly until somebody acknowledges. */
  record Call(String who, String text) implements IncidentCommand {}

  /** A line for the timeline; {@code at} where it happened earlier. */
  record Fact(String text, Optional<Instant> at) implements IncidentCommand {}

  /** Evidence, by an address or a digest. */
  record Attach(String title, String reference) implements IncidentCommand {}

  /** Sets a link of the card, such as {@code ticket} or {@code war-room}. */
  record Link(String name, String address) implements IncidentCommand {}

  /** Makes a run one of the incident's, by its whole id. */
  record Join(String run) implements IncidentCommand {}

  /**
   * Adds an action item.
   *
   * @param owner a member, or a group with {@code @}
   * @param ticket may be empty
   */
  record ActionItem(String what, String owner, Instant due, String ticket)
      implements IncidentCommand {}

  /** Names the ticket of an action item; numbers begin at 1. */
  record ActionItemTicket(int number, String ticket) implements IncidentCommand {}

  /** The text may be empty. */
  record ActionItemDone(int number, String text) implements IncidentCommand {}

  /** Fills in one of {@link IncidentView#FIELDS}; a time is written in ISO 8601. */
  record Field(String name, String text) implements IncidentCommand {}

  /**
   * Records that responders know of a trigger of regulatory notifications, which starts their
   * deadlines. {@code since} is set if they knew earlier.
   */
  record Aware(String trigger, Optional<Instant> since, String text) implements IncidentCommand {}

  /** A regulatory notification is done; the proof says where that can be seen. */
  record Reported(String duty, String proof) implements IncidentCommand {}

  /** A regulatory notification does not apply. */
  record Waive(String duty, String reason) implements IncidentCommand {}

  /**
   * The result of a run's scan for cleanup items. It replaces the previous result.
   *
   * @param actions the actions whose effects were scanned for, such as {@code alert.silence}
   * @param left one line for each item that remains
   */
  record Found(List<String> actions, List<String> left) implements IncidentCommand {
    public Found {
      actions = List.copyOf(actions);
      left = List.copyOf(left);
    }
  }

  /**
   * A person has dealt with the failed rollback or cleanup item that has this {@link
   * IncidentView.Obstacle#id}.
   */
  record Settle(String obstacle, String proof) implements IncidentCommand {}

  /** The reason is needed where the incident is not resolved, as of a false alarm. */
  record Close(String reason) implements IncidentCommand {}

  /** Signs the report of a closed incident as it was at this {@link IncidentView#revision}. */
  record Sign(int revision) implements IncidentCommand {}
}
