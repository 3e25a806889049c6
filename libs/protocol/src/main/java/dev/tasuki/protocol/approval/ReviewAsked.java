package dev.tasuki.protocol.approval;

/** Confirms that a run's review is open and waits for a reviewer. */
public record ReviewAsked(String id) {}
