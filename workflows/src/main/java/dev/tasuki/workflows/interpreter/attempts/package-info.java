/**
 * Runs the attempts of an action, and handles their results, failures, losses and pauses. Start
 * with {@link dev.tasuki.workflows.interpreter.attempts.Attempts}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.attempts;

import org.jspecify.annotations.NullMarked;
