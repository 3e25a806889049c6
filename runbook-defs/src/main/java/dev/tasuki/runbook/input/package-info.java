/**
 * What users fill in for a held step: other inputs, or what it would have answered. Text as it is
 * typed on a command line becomes values of the right type, and all that does not fit is said.
 *
 * <p>Enter by {@link dev.tasuki.runbook.input.ChangedInputs} and {@link
 * dev.tasuki.runbook.input.FilledAnswer}. {@link dev.tasuki.runbook.input.GivenInputs} checks what
 * a run gives an action in the same way. Nothing here evaluates expressions or knows a run.
 */
@NullMarked
package dev.tasuki.runbook.input;

import org.jspecify.annotations.NullMarked;
