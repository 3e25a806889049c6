/**
 * A run as users see it: one view, made by the interpreter, rendered for terminals, Slack and the
 * Temporal Web UI.
 *
 * <p>Enter by {@link dev.tasuki.runs.view.RunView}.
 */
@NullMarked
package dev.tasuki.runs.view;

import org.jspecify.annotations.NullMarked;
