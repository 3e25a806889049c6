package dev.tasuki.starter.agent;

import java.util.Locale;

/** The tools defined in {@code tools.json}. */
enum AgentTool {
  LIST_FAILURES,
  SEARCH_RUNBOOKS,
  DESCRIBE_RUNBOOK,
  PLAN,
  DIAGNOSE,
  PROPOSE,
  PROPOSE_COMMANDS,
  RUN_AGAIN,
  GET_RUN,
  GET_OUTPUT,
  LIST_OPEN,
  GET_INCIDENT,
  ADD_INCIDENT_NOTE;

  /** The tool of a name in {@code tools.json}. */
  static AgentTool named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }
}
