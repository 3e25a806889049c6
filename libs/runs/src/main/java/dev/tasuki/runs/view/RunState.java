package dev.tasuki.runs.view;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;

/** The state of a run: what it is about, or how it ended. Also a tag: {@code state:held}. */
public enum RunState {
  RUNNING("running"),
  WAITING("waiting"),
  HELD("held"),
  /** A person has paused it, or what it works on. */
  PAUSED("paused"),
  UNDOING("undoing"),
  DONE("done"),
  NO_ACTION("no-action"),
  HANDED_OVER("handed-over"),
  REFUSED("refused"),
  FAILED("failed"),
  DENIED("denied"),
  ABORTED("aborted"),
  /** Somebody ended it in Temporal, at once and without any undo. */
  TERMINATED("terminated"),
  /** Temporal ended it at the time limit of its workflow. */
  TIMED_OUT("timed-out");

  /** Shown in place of {@code done} for a change that is not verified. It is no state. */
  public static final String UNVERIFIED = "unverified";

  /** Shown in place of {@code done} if steps were skipped or have failed. It is no state. */
  public static final String INCOMPLETE = "incomplete";

  /** Shown in place of {@code refused} if a check has found a fault. It is no state. */
  public static final String CHECK_FAILED = "check-failed";

  private final String word;

  RunState(String word) {
    this.word = word;
  }

  @JsonValue
  public String word() {
    return word;
  }

  public boolean ended() {
    return switch (this) {
      case RUNNING, WAITING, HELD, PAUSED, UNDOING -> false;
      case DONE, NO_ACTION, HANDED_OVER, REFUSED, FAILED, DENIED, ABORTED, TERMINATED, TIMED_OUT ->
          true;
    };
  }

  /** Whether it is an end that a run comes to by itself, and not one that Temporal imposes. */
  public boolean outcome() {
    return ended() && this != TERMINATED && this != TIMED_OUT;
  }

  /** Whether the run came to an end that nobody has to look at: exit code 0. */
  public boolean good() {
    return this == DONE || this == NO_ACTION || this == HANDED_OVER;
  }

  /** The word under which the texts for a run in this state are found. */
  public static String shown(String state, Optional<Boolean> verified, Optional<String> caveat) {
    if ((state.equals(DONE.word) && caveat.equals(Optional.of(INCOMPLETE)))
        || (state.equals(REFUSED.word) && caveat.equals(Optional.of(CHECK_FAILED)))) {
      return caveat.orElseThrow();
    }
    return state.equals(DONE.word) && !verified.orElse(true) ? UNVERIFIED : state;
  }
}
