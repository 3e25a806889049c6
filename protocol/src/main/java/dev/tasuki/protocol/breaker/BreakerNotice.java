package dev.tasuki.protocol.breaker;

import dev.tasuki.runs.breaker.Breaker;

/**
 * Tells users of a breaker that is open.
 *
 * @param workflowId of what keeps it
 * @param firstRunId of the first execution of that
 */
public record BreakerNotice(String workflowId, String firstRunId, Breaker breaker) {}
