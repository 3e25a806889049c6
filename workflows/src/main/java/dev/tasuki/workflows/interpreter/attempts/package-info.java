/**
 * The attempts of an action, and what follows when one is answered, fails, is lost or is stopped by
 * a switch. Enter by {@link dev.tasuki.workflows.interpreter.attempts.Attempts}. Which step comes
 * next is not decided here.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.attempts;

import org.jspecify.annotations.NullMarked;
