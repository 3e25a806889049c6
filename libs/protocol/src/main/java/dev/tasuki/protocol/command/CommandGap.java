package dev.tasuki.protocol.command;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/** A reason why some front ends do not offer some commands. That nobody has built it is not one. */
public enum CommandGap {
  DRILL_ORGANISER,
  ABORT_WORD,
  NO_FILES,
  AGENT_DECISION,
  AGENT_SAFEGUARD,
  AGENT_FIX,
  AGENT_SCOPE,
  AGENT_RESPONSIBILITY;

  public List<FrontEnd> frontEnds() {
    return switch (this) {
      case DRILL_ORGANISER, ABORT_WORD -> List.of(FrontEnd.SLACK, FrontEnd.CONSOLE);
      case NO_FILES -> List.of(FrontEnd.SLACK);
      case AGENT_DECISION, AGENT_SAFEGUARD, AGENT_FIX, AGENT_SCOPE, AGENT_RESPONSIBILITY ->
          List.of(FrontEnd.MCP);
    };
  }

  public List<UserCommand> commands() {
    return switch (this) {
      case DRILL_ORGANISER -> List.of(UserCommand.START_DRILL, UserCommand.SHOW_DRILLS);
      case ABORT_WORD -> List.of(UserCommand.ABORT_DRILL);
      case NO_FILES -> List.of(UserCommand.SHOW_METRICS);
      case AGENT_DECISION ->
          List.of(
              UserCommand.APPROVE,
              UserCommand.DENY,
              UserCommand.BREAK_GLASS,
              UserCommand.REVIEW,
              UserCommand.ANSWER,
              UserCommand.RETRY,
              UserCommand.SKIP,
              UserCommand.DONE,
              UserCommand.UNDO,
              UserCommand.PASS,
              UserCommand.ACCEPT,
              UserCommand.CLOSE,
              UserCommand.SKIP_ITEM,
              UserCommand.RETRY_FAILED,
              UserCommand.RERUN_FAILED,
              UserCommand.CANCEL_DELAYED,
              UserCommand.ABORT);
      case AGENT_SAFEGUARD ->
          List.of(
              UserCommand.PAUSE,
              UserCommand.RESUME,
              UserCommand.DECLARE_FREEZE,
              UserCommand.LIFT_FREEZE,
              UserCommand.CLOSE_BREAKER,
              UserCommand.REQUEST_STANDING,
              UserCommand.GRANT_STANDING,
              UserCommand.REVOKE_STANDING,
              UserCommand.TAKE_LOCK,
              UserCommand.PAUSE_SCHEDULE,
              UserCommand.RESUME_SCHEDULE);
      case AGENT_FIX -> List.of(UserCommand.FIX);
      case AGENT_SCOPE ->
          List.of(
              UserCommand.LIST_ALERTS,
              UserCommand.LIST_TEMPORARY,
              UserCommand.LIST_FREEZES,
              UserCommand.LIST_BREAKERS,
              UserCommand.LIST_STANDING,
              UserCommand.SHOW_STANDING,
              UserCommand.LIST_LOCKS,
              UserCommand.LIST_ON_CALL,
              UserCommand.LIST_SCHEDULES,
              UserCommand.LIST_DELAYED,
              UserCommand.SHOW_READINESS,
              UserCommand.SHOW_METRICS);
      case AGENT_RESPONSIBILITY ->
          List.of(
              UserCommand.TAKE_SHIFT,
              UserCommand.GIVE_BACK_SHIFT,
              UserCommand.START_DRILL,
              UserCommand.SHOW_DRILLS,
              UserCommand.ABORT_DRILL,
              UserCommand.OPEN_INCIDENT,
              UserCommand.SHOW_REPORT,
              UserCommand.COMMAND_INCIDENT);
    };
  }

  /** The reason, for the manual and for a user who types such a command. */
  public String why(Locale language) {
    return Text.of("gap." + name().toLowerCase(Locale.ROOT).replace('_', '-')).in(language);
  }
}
