package dev.tasuki.runbook.definition;

import java.util.Optional;

/**
 * Repeats a read till something holds.
 *
 * @param condition over {@code result}
 * @param every pause between tries, at least 5 s; a duration or a template giving one, as are the
 *     next two
 * @param stable how long the condition must have held
 * @param within at most this long
 * @param giveUp fails the step at once
 * @param giveUpMessage why, for users; over {@code result}
 * @param retryFrom the change that a retry starts anew, once this has given up
 * @param status what it sees, for users; over {@code result}
 */
public record Until(
    Expression condition,
    Template every,
    Template stable,
    Template within,
    Optional<Expression> giveUp,
    OnTimeout onTimeout,
    Optional<Template> giveUpMessage,
    Optional<String> retryFrom,
    Optional<Template> status) {

  /** The same with other texts. */
  public Until saying(Optional<Template> status, Optional<Template> giveUpMessage) {
    return new Until(
        condition, every, stable, within, giveUp, onTimeout, giveUpMessage, retryFrom, status);
  }
}
