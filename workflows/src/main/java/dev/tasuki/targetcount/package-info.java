/**
 * Counts what a run changes in AWS, for all workers together.
 *
 * <p>Enter by {@link dev.tasuki.targetcount.TargetCountWorkflow}. What a target is, the hands
 * decide.
 */
@NullMarked
package dev.tasuki.targetcount;

import org.jspecify.annotations.NullMarked;
