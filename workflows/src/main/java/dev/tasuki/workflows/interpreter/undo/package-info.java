/**
 * Manages the undo stack: undo steps, {@code finally} steps and failed rollbacks. The walker runs
 * these steps like any others. Start with {@link dev.tasuki.workflows.interpreter.undo.Unwinder}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.undo;

import org.jspecify.annotations.NullMarked;
