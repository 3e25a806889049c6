package dev.tasuki.protocol.command;

import dev.tasuki.incidents.model.IncidentCommandNames;
import dev.tasuki.runs.signed.WayOn;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that a user can ask of a starter. Each {@link FrontEnd} offers every one of them,
 * unless a {@link CommandGap} says why it does not.
 */
public enum UserCommand {
  LIST_FAILURES("failures"),
  FIND_RUNBOOKS("runbooks"),
  PLAN("plan"),
  START("start"),
  RERUN("rerun"),
  LIST_DELAYED("delayed"),
  CANCEL_DELAYED("delayed cancel"),
  FIX("fix"),
  LIST_RUNS("runs"),
  SHOW_RUN("show"),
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
  ABORT("abort", Reason.REQUIRED),
  PAUSE("pause", Reason.REQUIRED),
  RESUME("resume"),
  LIST_ALERTS("alerts"),
  LIST_TEMPORARY("temporary"),
  LIST_FREEZES("freezes"),
  DECLARE_FREEZE("freezes declare", Reason.REQUIRED),
  LIFT_FREEZE("freezes lift"),
  LIST_BREAKERS("breakers"),
  CLOSE_BREAKER("breakers close", Reason.REQUIRED),
  LIST_STANDING("standing"),
  SHOW_STANDING("standing show"),
  REQUEST_STANDING("standing request", Reason.REQUIRED),
  GRANT_STANDING("standing grant"),
  REVOKE_STANDING("standing revoke", Reason.REQUIRED),
  LIST_LOCKS("locks"),
  TAKE_LOCK("locks take", Reason.REQUIRED),
  LIST_ON_CALL("on-call"),
  TAKE_SHIFT("on-call take"),
  GIVE_BACK_SHIFT("on-call give-back"),
  LIST_SCHEDULES("schedules"),
  PAUSE_SCHEDULE("schedules pause", Reason.REQUIRED),
  RESUME_SCHEDULE("schedules resume", Reason.REQUIRED),
  SHOW_READINESS("schedules readiness"),
  START_DRILL("drill start"),
  SHOW_DRILLS("drill show"),
  ABORT_DRILL("drill abort"),
  OPEN_INCIDENT("incident open"),
  LIST_INCIDENTS("incident list"),
  SHOW_INCIDENT("incident show"),
  SHOW_REPORT("incident report"),
  SHOW_METRICS("incident metrics"),
  ADD_FACT("incident fact"),
  /** Stands for all the others of {@link IncidentCommandNames#ofUsers}. */
  COMMAND_INCIDENT("incident COMMAND");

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

  /** The command that stands for one of {@link IncidentCommandNames#ofUsers}. */
  public static UserCommand ofIncident(String name) {
    return named("incident " + name).orElse(COMMAND_INCIDENT);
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
