package dev.tasuki.starter.agent;

import dev.tasuki.protocol.command.UserCommand;
import java.util.List;
import java.util.Locale;

/** The tools defined in {@code tools.json}, and the user commands that each maps to. */
enum AgentTool {
  LIST_FAILURES,
  SEARCH_RUNBOOKS,
  DESCRIBE_RUNBOOK,
  PLAN,
  DIAGNOSE,
  PROPOSE,
  RUN_AGAIN,
  GET_RUN,
  LIST_OPEN,
  GET_INCIDENT,
  ADD_INCIDENT_NOTE;

  /** The tool of a name in {@code tools.json}. */
  static AgentTool named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  List<UserCommand> commands() {
    return switch (this) {
      case LIST_FAILURES -> List.of(UserCommand.LIST_FAILURES);
      case SEARCH_RUNBOOKS, DESCRIBE_RUNBOOK -> List.of(UserCommand.FIND_RUNBOOKS);
      case PLAN -> List.of(UserCommand.PLAN);
      case DIAGNOSE, PROPOSE -> List.of(UserCommand.START);
      case RUN_AGAIN -> List.of(UserCommand.RERUN);
      case GET_RUN -> List.of(UserCommand.SHOW_RUN);
      case LIST_OPEN -> List.of(UserCommand.LIST_RUNS, UserCommand.LIST_INCIDENTS);
      case GET_INCIDENT -> List.of(UserCommand.SHOW_INCIDENT);
      case ADD_INCIDENT_NOTE -> List.of(UserCommand.ADD_FACT);
    };
  }
}
