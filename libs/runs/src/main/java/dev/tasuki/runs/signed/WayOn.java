package dev.tasuki.runs.signed;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;
import java.util.stream.Stream;

/** What a person may order for a held step or a timed change. */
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
  /** Lets cleanups go to the other place, or call the other file, that the hold names. */
  ACCEPT,
  /** Ends a held run that is no longer needed: nothing is undone, and {@code finally} runs. */
  CLOSE,
  /** Skips the step and the remaining steps of its loop item. */
  SKIP_ITEM,
  /**
   * Retries the step, and each step of its loop that has certainly failed and was held no later.
   */
  RETRY_FAILED,
  /** Lets a timed change stay longer, within the bound that was approved. */
  EXTEND,
  /** Undoes a timed change before its time is up. */
  END_NOW;

  @JsonValue
  public String word() {
    return switch (this) {
      case RETRY -> "retry";
      case SKIP -> "skip";
      case DONE -> "done";
      case UNDO -> "undo";
      case ABORT -> "abort";
      case PASS -> "pass";
      case ACCEPT -> "accept";
      case CLOSE -> "close";
      case SKIP_ITEM -> "skip-item";
      case RETRY_FAILED -> "retry-failed";
      case EXTEND -> "extend";
      case END_NOW -> "end-now";
    };
  }

  public static Optional<WayOn> ofWord(String word) {
    return Stream.of(values()).filter(way -> way.word().equals(word)).findFirst();
  }

  /** Whether the run takes it from approvers, and not from responders. */
  public boolean isForApprovers() {
    return this == PASS || this == ACCEPT;
  }

  /** Whether it is about a timed change, and not about a held step. */
  public boolean isAboutTime() {
    return this == EXTEND || this == END_NOW;
  }

  /** Whether it is a retry, which needs no reason. */
  public boolean retries() {
    return this == RETRY || this == RETRY_FAILED;
  }
}
