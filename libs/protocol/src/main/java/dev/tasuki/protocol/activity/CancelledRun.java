package dev.tasuki.protocol.activity;

/**
 * Asks a starter to pause a run that was cancelled in Temporal, or to end that pause. Workers then
 * stop the run's attempts and its children as in any pause.
 */
public record CancelledRun(String workflowId, boolean paused) {}
