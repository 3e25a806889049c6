package dev.tasuki.activities.gitops.updaters;

/**
 * A line of the branch's head that a fix changes.
 *
 * @param line from 1
 */
public record EditedLine(String file, int line) {}
