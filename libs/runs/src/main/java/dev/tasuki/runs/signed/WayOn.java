package dev.tasuki.runs.signed;

import com.fasterxml.jackson.annotation.JsonValue;

/** What a person may order for a held step. */
public enum WayOn {
  /** Again; with {@link CommandRecord#fields} with other inputs. */
  RETRY,
  SKIP,
  /**
   * Confirms that a change with an unknown outcome took effect, or that the step was done manually.
   */
  DONE,
  /** What was done is undone, last first; then the run ends as failed. */
  UNDO,
  /**
   * Ends the run; with {@link CommandRecord#undo} after unwinding, else leaving everything as it
   * is.
   */
  ABORT,
  /** Runs the step despite a freeze. Only an approver of the freeze may order it. */
  PASS,
  /** Ends a held run that is no longer needed: nothing is undone, and {@code finally} runs. */
  CLOSE;

  @JsonValue
  public String word() {
    return switch (this) {
      case RETRY -> "retry";
      case SKIP -> "skip";
      case DONE -> "done";
      case UNDO -> "undo";
      case ABORT -> "abort";
      case PASS -> "pass";
      case CLOSE -> "close";
    };
  }
}
