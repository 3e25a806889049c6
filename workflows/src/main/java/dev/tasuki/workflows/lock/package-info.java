/**
 * Locks: one workflow for each key, that gives it to runs in the order in which they asked.
 *
 * <p>Enter by {@link dev.tasuki.workflows.lock.LockWorkflow}. What a run does with its locks is no
 * matter of this package.
 */
@NullMarked
package dev.tasuki.workflows.lock;

import org.jspecify.annotations.NullMarked;
