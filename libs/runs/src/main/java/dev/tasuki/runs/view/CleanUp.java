package dev.tasuki.runs.view;

/**
 * The {@code finally} step that reverts a temporary change.
 *
 * @param what its title
 * @param done false if it has not run yet, failed or was skipped
 */
public record CleanUp(String what, boolean done) {}
