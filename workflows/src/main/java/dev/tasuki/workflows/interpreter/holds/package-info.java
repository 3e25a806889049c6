/**
 * What responders order for a held step: retry, skip, done, pass, undo or abort. Enter by {@link
 * dev.tasuki.workflows.interpreter.holds.HeldSteps}. Any subject may hold a step, by {@code
 * run.ends}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.holds;

import org.jspecify.annotations.NullMarked;
