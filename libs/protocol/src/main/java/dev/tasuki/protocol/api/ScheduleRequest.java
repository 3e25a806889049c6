package dev.tasuki.protocol.api;

/** {@code POST /api/v1/schedules}: pauses or resumes one. */
public record ScheduleRequest(String id, boolean paused, String reason) {}
