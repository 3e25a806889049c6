/**
 * Counts what a run changes in AWS, for all workers together.
 *
 * <p>Enter by {@link dev.tasuki.workflows.targetcount.TargetCountWorkflow}. What a target is, the
 * handlers decide.
 */
@NullMarked
package dev.tasuki.workflows.targetcount;

import org.jspecify.annotations.NullMarked;
