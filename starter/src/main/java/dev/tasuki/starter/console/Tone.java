package dev.tasuki.starter.console;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.record.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.slack.run.ApprovalRequestMessage;
import java.util.Locale;
import java.util.stream.Stream;

/** The colour and the icon of a state. Pages always say the state in words as well. */
public enum Tone {
  GOOD("check"),
  BUSY("spin"),
  WAITING("clock"),
  BAD("cross"),
  HELD("alert"),
  UNVERIFIED("alert"),
  /** Over, without having fixed anything. */
  LOOKED("search"),
  IDLE("circle"),
  SKIPPED("skip");

  private final String icon;

  Tone(String icon) {
    this.icon = icon;
  }

  public String icon() {
    return icon;
  }

  /** Its class in the style sheet. */
  public String style() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Green means fixed, so a diagnosis or a dry run is never green. */
  public static Tone ofRun(String word, String mode) {
    Tone tone = ofRun(word);
    return tone == GOOD && !mode.equals(Mode.EXECUTE.word()) ? LOOKED : tone;
  }

  /** For a word of {@link RunState#shown}. */
  public static Tone ofRun(String word) {
    if (word.equals(RunState.UNVERIFIED)) {
      return UNVERIFIED;
    }
    return Stream.of(RunState.values())
        .filter(state -> state.word().equals(word))
        .findFirst()
        .map(Tone::of)
        .orElse(IDLE);
  }

  public static Tone of(RunState state) {
    return switch (state) {
      case RUNNING, UNDOING -> BUSY;
      case WAITING, PAUSED -> WAITING;
      case HELD -> HELD;
      case DONE -> GOOD;
      case NO_ACTION, HANDED_OVER -> LOOKED;
      case REFUSED, DENIED, ABORTED -> SKIPPED;
      case FAILED, TERMINATED, TIMED_OUT -> BAD;
    };
  }

  public static Tone of(StepState state) {
    return switch (state) {
      case PENDING -> IDLE;
      case SKIPPED, NOT_RUN -> SKIPPED;
      case WAITING -> WAITING;
      case RUNNING -> BUSY;
      case DONE -> GOOD;
      case UNKNOWN, HELD -> HELD;
      case FAILED, TIMED_OUT, DENIED -> BAD;
    };
  }

  public static Tone ofRisk(String word) {
    Risk risk = ApprovalRequestMessage.risk(word);
    if (risk.atLeast(Risk.DANGEROUS)) {
      return BAD;
    }
    return risk.atLeast(Risk.DISRUPTIVE) ? WAITING : IDLE;
  }
}
