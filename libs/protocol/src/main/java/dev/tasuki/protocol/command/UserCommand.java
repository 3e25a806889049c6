package dev.tasuki.protocol.command;

import dev.tasuki.runs.signed.WayOn;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commands that several front ends name in their forms and checks, and whether each needs a
 * reason. A command that only one front end offers needs no constant.
 */
public enum UserCommand {
  CANCEL_DELAYED("delayed cancel"),
  FIX("fix"),
  APPROVE("approve"),
  DENY("deny", Reason.REQUIRED),
  BREAK_GLASS("break-glass", Reason.REQUIRED),
  REVIEW("review", Reason.REQUIRED),
  ANSWER("answer"),
  RETRY("retry"),
  SKIP("skip", Reason.REQUIRED),
  DONE("done", Reason.REQUIRED),
  UNDO("undo", Reason.REQUIRED),
  PASS("pass", Reason.REQUIRED),
  ACCEPT("accept", Reason.REQUIRED),
  CLOSE("close", Reason.REQUIRED),
  SKIP_ITEM("skip-item", Reason.REQUIRED),
  RETRY_FAILED("retry-failed"),
  RERUN_FAILED("rerun-failed"),
  EXTEND("extend", Reason.REQUIRED),
  END_NOW("end-now", Reason.REQUIRED),
  ABORT("abort", Reason.REQUIRED),
  PAUSE("pause", Reason.REQUIRED),
  RESUME("resume"),
  DECLARE_FREEZE("freezes declare", Reason.REQUIRED),
  LIFT_FREEZE("freezes lift"),
  CLOSE_BREAKER("breakers close", Reason.REQUIRED),
  REQUEST_STANDING("standing request", Reason.REQUIRED),
  GRANT_STANDING("standing grant"),
  REVOKE_STANDING("standing revoke", Reason.REQUIRED),
  TAKE_LOCK("locks take", Reason.REQUIRED),
  TAKE_SHIFT("on-call take"),
  GIVE_BACK_SHIFT("on-call give-back"),
  PAUSE_SCHEDULE("schedules pause", Reason.REQUIRED),
  RESUME_SCHEDULE("schedules resume", Reason.REQUIRED);

  private enum Reason {
    REQUIRED,
    OPTIONAL
  }

  private final String words;
  private final Reason reason;

  UserCommand(String words) {
    this(words, Reason.OPTIONAL);
  }

  UserCommand(String words, Reason reason) {
    this.words = words;
    this.reason = reason;
  }

  /** The command with exactly these words. */
  public static Optional<UserCommand> named(String words) {
    return Stream.of(values()).filter(command -> command.words.equals(words)).findFirst();
  }

  public static UserCommand of(WayOn way) {
    return switch (way) {
      case RETRY -> RETRY;
      case SKIP -> SKIP;
      case DONE -> DONE;
      case UNDO -> UNDO;
      case PASS -> PASS;
      case ACCEPT -> ACCEPT;
      case CLOSE -> CLOSE;
      case SKIP_ITEM -> SKIP_ITEM;
      case RETRY_FAILED -> RETRY_FAILED;
      case EXTEND -> EXTEND;
      case END_NOW -> END_NOW;
      case ABORT -> ABORT;
    };
  }

  /**
   * What is typed after {@code tasuki} or {@code /runbook}, and what a form of the console posts.
   */
  public String words() {
    return words;
  }

  /** Whether front ends ask for a reason before they send it. A workflow may check that again. */
  public boolean needsReason() {
    return reason == Reason.REQUIRED;
  }
}
