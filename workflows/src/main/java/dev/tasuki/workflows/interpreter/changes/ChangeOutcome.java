package dev.tasuki.workflows.interpreter.changes;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** What a run knows about one try at a change. Only {@link Tries} moves from one to another. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
@JsonSubTypes({
  @JsonSubTypes.Type(value = ChangeOutcome.NoEffect.class, name = "no-effect"),
  @JsonSubTypes.Type(value = ChangeOutcome.Unknown.class, name = "unknown"),
  @JsonSubTypes.Type(value = ChangeOutcome.Unfinished.class, name = "unfinished"),
  @JsonSubTypes.Type(value = ChangeOutcome.Failed.class, name = "failed"),
  @JsonSubTypes.Type(value = ChangeOutcome.Succeeded.class, name = "succeeded")
})
public sealed interface ChangeOutcome {
  /** No attempt has ended yet, or each was refused or ruled out. */
  record NoEffect() implements ChangeOutcome {}

  /**
   * The run has to find out or ask, and begins no other change until then.
   *
   * @param counts whether it counts as a change if the run stops asking
   */
  record Unknown(boolean counts) implements ChangeOutcome {}

  /** It may have done some or all of its work. The run takes it as a change, and does not ask. */
  record Unfinished() implements ChangeOutcome {}

  /** A script or a workflow ran to its end, and reported a failure. It counts as a change. */
  record Failed() implements ChangeOutcome {}

  /** The target, a probe or a responder has confirmed it. */
  record Succeeded() implements ChangeOutcome {}
}
