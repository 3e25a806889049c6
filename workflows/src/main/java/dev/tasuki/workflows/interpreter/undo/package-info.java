/**
 * The stack of a run: undo, {@code finally} and failed rollbacks. Enter by {@link
 * dev.tasuki.workflows.interpreter.undo.Unwinder}. The walker runs their steps like any others.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.undo;

import org.jspecify.annotations.NullMarked;
