package dev.tasuki.api;

/** {@code POST /api/v1/drills/abort}. */
public record DrillAbortRequest(String word) {}
