package dev.tasuki.starter.console;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.run.RunStatus.Verdict;
import java.util.Locale;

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

  /** For a word of {@link RunState#shown}. */
  public static Tone ofRun(String word, String mode) {
    return of(Verdict.of(word, mode));
  }

  public static Tone of(Verdict verdict) {
    return switch (verdict) {
      case FIXED -> GOOD;
      case UNVERIFIED -> UNVERIFIED;
      case NOT_FIXED -> LOOKED;
      case BUSY -> BUSY;
      case WAITING -> WAITING;
      case HELD -> HELD;
      case STOPPED -> SKIPPED;
      case FAILED -> BAD;
      case UNKNOWN -> IDLE;
    };
  }

  public static Tone of(ScheduleResult result) {
    if (result.open()) {
      return ofRun(result.state(), Mode.EXECUTE.word());
    }
    return result.succeeded() ? GOOD : BAD;
  }

  public static Tone of(DelayedStart.State state) {
    return switch (state) {
      case WAITING -> WAITING;
      case STARTED -> BUSY;
      case CANCELLED -> SKIPPED;
      case NOT_STARTED -> BAD;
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

  public static Tone of(StandingJudge.State state) {
    return switch (state) {
      case ACTIVE -> GOOD;
      case WAITING -> WAITING;
      case SUSPENDED, LAPSED, OUTDATED -> HELD;
      case EXPIRED, REVOKED, REPLACED -> SKIPPED;
    };
  }

  public static Tone of(ItemState state) {
    return switch (state) {
      case UNKNOWN -> HELD;
      case FAILED, UNREACHABLE -> BAD;
      case SKIPPED, UNDONE -> SKIPPED;
      case RUNNING -> BUSY;
      case DONE -> GOOD;
      case WAITING -> IDLE;
    };
  }

  public static Tone ofRisk(String word) {
    Risk risk = Risk.ofWord(word);
    if (risk.atLeast(Risk.DANGEROUS)) {
      return BAD;
    }
    return risk.atLeast(Risk.DISRUPTIVE) ? WAITING : IDLE;
  }
}
