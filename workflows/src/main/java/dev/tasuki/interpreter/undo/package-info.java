/**
 * The stack of a run: undo, {@code finally} and debts. Enter by {@link
 * dev.tasuki.interpreter.undo.Unwinder}. The walker runs their steps like any others.
 */
@NullMarked
package dev.tasuki.interpreter.undo;

import org.jspecify.annotations.NullMarked;
