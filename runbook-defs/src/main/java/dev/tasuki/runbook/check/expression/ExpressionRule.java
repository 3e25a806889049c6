package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;

/** A rule for expressions that compile. Likely mistakes are reported as warnings. */
@FunctionalInterface
interface ExpressionRule {
  /**
   * Adds a problem if it is not true of this part.
   *
   * @param part of the expression; each is looked at, the outer ones first
   * @param types of it and of what is in it
   */
  void check(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types);
}
