/**
 * How often alerts may start a runbook on a target, and what becomes of those that came too often
 * or from the runbook's own changes.
 *
 * <p>Enter by {@link dev.tasuki.runs.breaker.StormBoard}. Nothing here knows Temporal or a clock.
 */
@NullMarked
package dev.tasuki.runs.breaker;

import org.jspecify.annotations.NullMarked;
