package dev.tasuki.protocol.api;

/** {@code POST /api/v1/drills/abort}. */
public record DrillAbortRequest(String word) {}
