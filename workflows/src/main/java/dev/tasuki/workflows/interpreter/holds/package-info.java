/**
 * Handles responders' commands for a held step: retry, skip, done, pass, undo, abort or close.
 * Start with {@link dev.tasuki.workflows.interpreter.holds.HeldSteps}. Any package can hold a step
 * through {@code run.ends}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.holds;

import org.jspecify.annotations.NullMarked;
