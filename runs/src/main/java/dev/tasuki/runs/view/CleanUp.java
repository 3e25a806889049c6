package dev.tasuki.runs.view;

/**
 * The step of a {@code finally} that ends a change which was meant for a time.
 *
 * @param what its title
 * @param done false while it is still to come, and where it failed or was left out
 */
public record CleanUp(String what, boolean done) {}
