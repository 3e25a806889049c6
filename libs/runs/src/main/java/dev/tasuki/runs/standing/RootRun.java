package dev.tasuki.runs.standing;

/** The run whose signed start a use belongs to. */
public record RootRun(String workflowId, String firstRunId) {}
