package dev.tasuki.protocol.api;

import java.util.Optional;

/** {@code POST /api/v1/schedules}: pauses or resumes one. */
public record ScheduleRequest(String id, boolean paused, String reason, Optional<String> seen) {
  /** One that names no note of a pause as seen, and so resumes whichever there is. */
  public ScheduleRequest(String id, boolean paused, String reason) {
    this(id, paused, reason, Optional.empty());
  }
}
