package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;

/** The stage of a step's life cycle, which says what the step is waiting for. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "phase")
@JsonSubTypes({
  @JsonSubTypes.Type(value = StepPhase.Idle.class, name = "idle"),
  @JsonSubTypes.Type(value = StepPhase.Placing.class, name = "placing"),
  @JsonSubTypes.Type(value = StepPhase.Locking.class, name = "locking"),
  @JsonSubTypes.Type(value = StepPhase.AtGate.class, name = "at-gate"),
  @JsonSubTypes.Type(value = StepPhase.AtForm.class, name = "at-form"),
  @JsonSubTypes.Type(value = StepPhase.Entering.class, name = "entering"),
  @JsonSubTypes.Type(value = StepPhase.Looking.class, name = "looking"),
  @JsonSubTypes.Type(value = StepPhase.Guarding.class, name = "guarding"),
  @JsonSubTypes.Type(value = StepPhase.Acting.class, name = "acting"),
  @JsonSubTypes.Type(value = StepPhase.Resting.class, name = "resting"),
  @JsonSubTypes.Type(value = StepPhase.Probing.class, name = "probing"),
  @JsonSubTypes.Type(value = StepPhase.Sealing.class, name = "sealing"),
  @JsonSubTypes.Type(value = StepPhase.Inside.class, name = "inside"),
  @JsonSubTypes.Type(value = StepPhase.Holding.class, name = "holding"),
  @JsonSubTypes.Type(value = StepPhase.Leaving.class, name = "leaving"),
  @JsonSubTypes.Type(value = StepPhase.Switched.class, name = "switched"),
  @JsonSubTypes.Type(value = StepPhase.Over.class, name = "over")
})
public sealed interface StepPhase {
  /** Nothing has begun; {@code when} comes next. */
  record Idle() implements StepPhase {}

  /** The step's target is being looked up. */
  record Placing(String call) implements StepPhase {}

  record Locking() implements StepPhase {}

  /** The step's approval request is open or being prepared. */
  record AtGate() implements StepPhase {}

  record AtForm() implements StepPhase {}

  /** The step has passed {@code when} and its gate. Inputs, preview and attempt come next. */
  record Entering() implements StepPhase {}

  /** The step waits for a preview or a reset check. */
  record Looking(String call) implements StepPhase {}

  /** The step's guards or the premise are being checked. */
  record Guarding() implements StepPhase {}

  record Acting(String call) implements StepPhase {}

  /** The step waits for a timer: a backoff, a poll, a lost attempt's settle time or a wait. */
  record Resting(String timer, Purpose purpose) implements StepPhase {}

  record Probing(String call) implements StepPhase {}

  /** The step's evidence is being stored. */
  record Sealing(String call) implements StepPhase {}

  /** The steps inside this one are running. */
  record Inside() implements StepPhase {}

  record Holding() implements StepPhase {}

  /** The step's outcome is known, and its {@code finally} runs before it ends. */
  record Leaving(StepState state, @WithEnglish("detail") Text detailText) implements StepPhase {}

  /** Blocked by a pause or a freeze. */
  record Switched() implements StepPhase {}

  record Over() implements StepPhase {}
}
