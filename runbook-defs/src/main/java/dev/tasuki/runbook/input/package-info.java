/**
 * Validates the replacement inputs or manual output that users enter for a held step. Command-line
 * text is converted to typed values, and every mismatch is reported.
 *
 * <p>Start at {@link dev.tasuki.runbook.input.ChangedInputs} and {@link
 * dev.tasuki.runbook.input.FilledAnswer}. {@link dev.tasuki.runbook.input.GivenInputs} validates a
 * run's action inputs in the same way. This package evaluates no expressions and holds no run
 * state.
 */
@NullMarked
package dev.tasuki.runbook.input;

import org.jspecify.annotations.NullMarked;
