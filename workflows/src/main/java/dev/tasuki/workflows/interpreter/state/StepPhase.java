package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;

/** Where a step stands within its life; what it waits for. */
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

  /** The place that it works on is looked up. */
  record Placing(String call) implements StepPhase {}

  /** Waits for locks. */
  record Locking() implements StepPhase {}

  /** The gate around it is open, or being prepared. */
  record AtGate() implements StepPhase {}

  /** Its form is open. */
  record AtForm() implements StepPhase {}

  /** Let in by {@code when} and its gate: inputs, preview and attempt come next. */
  record Entering() implements StepPhase {}

  /** Looked at again, just before its first attempt. */
  record Looking(String call) implements StepPhase {}

  /** Its guards are read; then it begins. */
  record Guarding() implements StepPhase {}

  record Acting(String call) implements StepPhase {}

  /** Between two attempts or tries, settling after a lost one, or waiting for its time. */
  record Resting(String timer, Purpose purpose) implements StepPhase {}

  record Probing(String call) implements StepPhase {}

  /** Its input and answer are being stored. */
  record Sealing(String call) implements StepPhase {}

  /** A group whose steps run. */
  record Inside() implements StepPhase {}

  record Holding() implements StepPhase {}

  /** Its end is known; what comes finally runs before it is over. */
  record Leaving(StepState state, String detail, @Beside Text detailText) implements StepPhase {
    public Leaving {
      detailText = Text.beside(detail, detailText);
    }
  }

  /** Blocked by a pause or a freeze. */
  record Switched() implements StepPhase {}

  record Over() implements StepPhase {}
}
