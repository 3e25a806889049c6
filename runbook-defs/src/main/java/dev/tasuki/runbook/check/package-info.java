/**
 * The checker: proves the dangerous things of a runbook before anything runs. One rule is one
 * class; {@link dev.tasuki.runbook.check.RunbookChecker} names them in order. The rules about
 * expressions, inputs and safety are in the packages below.
 *
 * <p>Enter by {@link dev.tasuki.runbook.check.RunbookChecker}. Nothing here runs anything.
 */
@NullMarked
package dev.tasuki.runbook.check;

import org.jspecify.annotations.NullMarked;
