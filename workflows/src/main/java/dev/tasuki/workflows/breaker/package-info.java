/**
 * Circuit breakers that keep alerts from starting too many runs. One workflow for each target
 * decides on each start in turn.
 *
 * <p>Start with {@link dev.tasuki.workflows.breaker.BreakerWorkflow}. The rules are in {@link
 * dev.tasuki.runs.breaker.StormBoard}; the caller determines which runs may have caused an alert.
 */
@NullMarked
package dev.tasuki.workflows.breaker;

import org.jspecify.annotations.NullMarked;
