package dev.tasuki.protocol.api;

/**
 * {@code POST /api/v1/drills}.
 *
 * @param scenario the text of its file
 * @param clickId sent again by the same person, it is the same drill
 */
public record DrillRequest(String scenario, String clickId) {}
