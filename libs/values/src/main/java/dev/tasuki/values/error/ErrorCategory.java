package dev.tasuki.values.error;

import java.util.Locale;

/**
 * The category of an error, which says who must act. It is the one place that decides whether a
 * retry can help.
 */
public enum ErrorCategory {
  /** A mistake in a runbook or in tasuki.yml; its author fixes it. */
  AUTHOR,
  /** Wrong use of a command or route; the caller fixes it. */
  USAGE,
  /** A decision or request was refused by rule; nothing changed. */
  REFUSED,
  /** A passing failure of a target; a definite "did not happen"; repeat later. */
  TRANSIENT,
  /** The target asks to slow down; a definite "did not happen"; repeat after its delay. */
  THROTTLED,
  /** The target changed meanwhile; a definite "did not happen"; read again first. */
  CONFLICT,
  /** The target forbids it; a definite "did not happen". */
  DENIED,
  /** The target does not exist; a definite "did not happen". */
  NOT_FOUND,
  /** The target says the request is wrong; a definite "did not happen". */
  INVALID,
  /** The request may have had its effect and nobody knows yet. */
  UNKNOWN_OUTCOME,
  /** Something that Tasuki needs (Temporal, the starter, Slack) cannot be reached. */
  UNREACHABLE,
  /** A mistake of Tasuki itself. */
  INTERNAL;

  /** As runbooks read it of a failed step. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether the error says for certain that the change it reports on did not happen. */
  public boolean definite() {
    return switch (this) {
      case UNKNOWN_OUTCOME, INTERNAL -> false;
      case AUTHOR,
          USAGE,
          REFUSED,
          TRANSIENT,
          THROTTLED,
          CONFLICT,
          DENIED,
          NOT_FOUND,
          INVALID,
          UNREACHABLE ->
          true;
    };
  }

  /** Whether the same request may succeed later with nobody doing anything. */
  public boolean passing() {
    return this == TRANSIENT || this == THROTTLED || this == UNREACHABLE;
  }
}
