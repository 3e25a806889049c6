/**
 * What keeps alerts from starting too much: one workflow for each target, that rules on every start
 * that an alert wants, one after the other.
 *
 * <p>Enter by {@link dev.tasuki.workflows.breaker.BreakerWorkflow}. How it rules stands in {@link
 * dev.tasuki.runs.breaker.StormBoard}; what a run may have caused is the asker's matter.
 */
@NullMarked
package dev.tasuki.workflows.breaker;

import org.jspecify.annotations.NullMarked;
