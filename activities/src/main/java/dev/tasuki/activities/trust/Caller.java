package dev.tasuki.activities.trust;

/** The workflow execution that scheduled an activity, according to the Temporal server. */
public record Caller(String workflowId, String runId) {}
