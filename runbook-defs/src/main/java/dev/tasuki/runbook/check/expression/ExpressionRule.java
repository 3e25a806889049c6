package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;

/**
 * One thing that must be true of every expression that compiles. What compiles and is not meant so
 * is a warning.
 */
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
