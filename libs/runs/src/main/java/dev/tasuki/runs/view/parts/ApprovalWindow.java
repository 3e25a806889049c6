package dev.tasuki.runs.view.parts;

import java.time.Duration;

/**
 * How long the approval of a rollout lasts.
 *
 * @param longest from the approval until the last change begins
 * @param standstill how long the run may make no progress in between
 */
public record ApprovalWindow(Duration longest, Duration standstill) {}
