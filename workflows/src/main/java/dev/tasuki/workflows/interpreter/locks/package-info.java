/**
 * Tracks the locks that a run holds or waits for. Each lock is a separate workflow. Start with
 * {@link dev.tasuki.workflows.interpreter.locks.Locks}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.locks;

import org.jspecify.annotations.NullMarked;
