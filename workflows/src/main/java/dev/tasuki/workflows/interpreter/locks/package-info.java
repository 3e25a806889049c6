/**
 * The locks that a run has or waits for. Enter by {@link
 * dev.tasuki.workflows.interpreter.locks.Locks}. The lock itself is a workflow of its own.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.locks;

import org.jspecify.annotations.NullMarked;
