package dev.tasuki.protocol.breaker;

import dev.tasuki.runs.breaker.Breaker;

/**
 * A request to announce an open breaker.
 *
 * @param workflowId the id of the breaker workflow
 * @param firstRunId the run id of that workflow's first execution
 */
public record BreakerNotice(String workflowId, String firstRunId, Breaker breaker) {}
