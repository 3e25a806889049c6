package dev.tasuki.protocol.notice;

import java.time.Instant;

/**
 * A request to notify users of a problem.
 *
 * @param workflowId the id of the workflow that deduplicates the notice
 * @param firstRunId the run id of that workflow's first execution
 * @param at when the problem was noticed
 */
public record NoticeRequest(String workflowId, String firstRunId, Instant at, Notice notice) {}
