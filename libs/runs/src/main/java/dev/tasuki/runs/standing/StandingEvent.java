package dev.tasuki.runs.standing;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.message.Text;
import java.util.List;

/** What can happen to a standing approval. Only signed events can allow more. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "event")
@JsonSubTypes({
  @JsonSubTypes.Type(value = StandingEvent.Requested.class, name = "requested"),
  @JsonSubTypes.Type(value = StandingEvent.Decided.class, name = "decided"),
  @JsonSubTypes.Type(value = StandingEvent.Used.class, name = "used"),
  @JsonSubTypes.Type(value = StandingEvent.Ended.class, name = "ended"),
  @JsonSubTypes.Type(value = StandingEvent.Suspended.class, name = "suspended"),
  @JsonSubTypes.Type(value = StandingEvent.RevocationFound.class, name = "revocation-found"),
  @JsonSubTypes.Type(value = StandingEvent.Replaced.class, name = "replaced"),
  @JsonSubTypes.Type(value = StandingEvent.Adopted.class, name = "adopted")
})
public sealed interface StandingEvent {
  /** The id of the standing approval. */
  String id();

  /** A member asks for one. */
  record Requested(Signed<StandingRecord> request) implements StandingEvent {
    @Override
    public String id() {
      return request.body().id();
    }
  }

  /** An approver grants or revokes it. */
  record Decided(Signed<GrantRecord> decision) implements StandingEvent {
    @Override
    public String id() {
      return decision.body().id();
    }
  }

  /**
   * A gate passes under it, or a change names a further object. A repeat counts once.
   *
   * @param run the run whose start was signed
   * @param by the id of that run, or of the child that has the gate
   * @param request the digest of the gate's approval request
   */
  record Used(String id, int revision, RootRun run, String by, String request, List<String> objects)
      implements StandingEvent {}

  /** These runs of a use have ended. */
  record Ended(String id, RootRun run, List<String> runs, String result) implements StandingEvent {}

  /** The grants of this revision no longer count. */
  record Suspended(String id, int revision, Text why) implements StandingEvent {}

  /** The journal has a revocation, which may never reach the registry. */
  record RevocationFound(String id) implements StandingEvent {}

  /** Terms that bind no places and files are narrowed to these, once. */
  record Adopted(String id, List<BoundPart> bound) implements StandingEvent {}

  /** Its renewal was granted, which ends it for good. */
  record Replaced(String id, String renewal) implements StandingEvent {}
}
