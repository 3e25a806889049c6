/**
 * Remembers things for as long as they are heard of again: that users were told why something does
 * not work, and that an alert had its run, which Temporal itself may have forgotten.
 *
 * <p>Enter by {@link dev.tasuki.workflows.memory.MemoryWorkflow}. What is worth remembering is the
 * starter's matter.
 */
@NullMarked
package dev.tasuki.workflows.memory;

import org.jspecify.annotations.NullMarked;
