package dev.tasuki.runs.view.run;

import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The state of a run in words, and how it is to be taken. Green means fixed: this is the one place
 * that decides what counts as a success.
 */
public record RunStatus(String words, Verdict verdict) {
  /** What a state means for the reader. A front end gives each its colour or its symbol. */
  public enum Verdict {
    /** The only success. */
    FIXED,
    /** It is done, but without some of its work, or without proof that the harm is gone. */
    UNVERIFIED,
    /** It came to a good end without fixing anything, as a diagnosis or a hand-over does. */
    NOT_FIXED,
    BUSY,
    WAITING,
    HELD,
    /** A user, a guard or a policy has ended it. */
    STOPPED,
    FAILED,
    /** Whoever writes to Temporal may have made a state up. */
    UNKNOWN;

    /**
     * Of a run of which only a list's words are known.
     *
     * @param state as {@link RunState#shown}
     */
    public static Verdict of(String state, String mode) {
      if (state.equals(RunState.CHECK_FAILED)) {
        return FAILED;
      }
      if (state.equals(RunState.UNVERIFIED) || state.equals(RunState.INCOMPLETE)) {
        return UNVERIFIED;
      }
      return Stream.of(RunState.values())
          .filter(known -> known.word().equals(state))
          .findFirst()
          .map(known -> of(known, mode.equals(Mode.EXECUTE.word())))
          .orElse(UNKNOWN);
    }

    private static Verdict of(RunState state, boolean executes) {
      return switch (state) {
        case RUNNING, UNDOING -> BUSY;
        case WAITING, PAUSED -> WAITING;
        case HELD -> HELD;
        case DONE -> executes ? FIXED : NOT_FIXED;
        case NO_ACTION, HANDED_OVER -> NOT_FIXED;
        case REFUSED, DENIED, ABORTED -> STOPPED;
        case FAILED, TERMINATED, TIMED_OUT -> FAILED;
      };
    }
  }

  public static RunStatus of(RunView run, Locale language) {
    return of(run.shownState(), run.start().mode().word(), language);
  }

  /**
   * Of a run of which only a list's words are known. A state that nobody knows keeps its word.
   *
   * @param state as {@link RunState#shown}
   */
  public static RunStatus of(String state, String mode, Locale language) {
    Verdict verdict = Verdict.of(state, mode);
    if (verdict == Verdict.UNKNOWN) {
      return new RunStatus(state, verdict);
    }
    return new RunStatus(Text.of(key(state, mode)).in(language), verdict);
  }

  /** The words say that nothing was fixed too, for readers who get no colour. */
  private static String key(String state, String mode) {
    if (isDiagnosed(state, mode)) {
      return "view.run.diagnosed";
    }
    if (state.equals(RunState.DONE.word()) && mode.equals(Mode.DRY_RUN.word())) {
      return "view.run.previewed";
    }
    return state.equals(RunState.HANDED_OVER.word()) ? "view.run.not-fixed" : "view.run." + state;
  }

  static boolean isDiagnosed(String state, String mode) {
    return state.equals(RunState.DONE.word()) && mode.equals(Mode.DIAGNOSE.word());
  }
}
