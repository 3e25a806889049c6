/**
 * Deduplication markers that last as long as an event keeps recurring. They record that users were
 * notified of a problem, or that an alert already had a run, which Temporal may have deleted.
 *
 * <p>Start with {@link dev.tasuki.workflows.memory.MemoryWorkflow}. The starter decides what to
 * record.
 */
@NullMarked
package dev.tasuki.workflows.memory;

import org.jspecify.annotations.NullMarked;
