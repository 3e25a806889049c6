package dev.tasuki.protocol.notice;

import java.time.Instant;

/**
 * Tells users of something that does not work as they expect.
 *
 * @param workflowId of what remembers that they are told
 * @param firstRunId of the first execution of that
 * @param at when it was noticed
 */
public record NoticeRequest(String workflowId, String firstRunId, Instant at, Notice notice) {}
