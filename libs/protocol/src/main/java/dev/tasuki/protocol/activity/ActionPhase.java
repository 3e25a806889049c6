package dev.tasuki.protocol.activity;

import java.util.stream.Stream;

/**
 * What an activity asks of an action's handler. Each takes an {@code ActionCall}, and is told by
 * the activity's name.
 */
public enum ActionPhase {
  /** Makes an attempt, or starts an {@link Execution}. */
  ACT("", ""),
  /** Previews the action. */
  LOOK("", "/look"),
  /** Names the implementation of a declared action whose inputs are incomplete. */
  IDENTIFY("", "/identify"),
  /** Reads what the undo of a timed change would overwrite; see {@link ComparedValues}. */
  VALUES("", "/values"),
  /** Fails after a reset or a restore, for a change that no handler makes. */
  RESET_CHECK("", "/reset-check"),
  /** Finds out whether a lost attempt has happened. */
  PROBE("", "/probe"),
  /** Prepares the place of an {@link Execution}. */
  RESERVE("", "/reserve"),
  /** Attaches to an {@link Execution}, or stops it. */
  FOLLOW("", "/follow"),
  /** Removes what an {@link Execution} has left at its place. */
  RELEASE("", "/release"),
  /** Ends what an attempt has left open. */
  CLEAN_UP("tasuki.clean-up/", "");

  private final String prefix;
  private final String suffix;

  ActionPhase(String prefix, String suffix) {
    this.prefix = prefix;
    this.suffix = suffix;
  }

  public static ActionPhase of(String activity) {
    return Stream.of(values())
        .filter(it -> it != ACT && activity.startsWith(it.prefix) && activity.endsWith(it.suffix))
        .findFirst()
        .orElse(ACT);
  }

  public String activityOf(String action) {
    return prefix + action + suffix;
  }

  /** An unknown suffix stays in the result, so that no handler is found for it. */
  public String actionOf(String activity) {
    return activity.substring(
        prefix.length(), Math.max(prefix.length(), activity.length() - suffix.length()));
  }
}
