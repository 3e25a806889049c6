package dev.tasuki.protocol.oncall;

import java.time.Instant;
import java.util.Optional;

/**
 * {@code POST /api/v1/on-call}.
 *
 * @param action {@link #TAKE} or {@link #GIVE_BACK}
 * @param from only to take; absent: now
 * @param until only to take; absent: the next hand-over
 */
public record ShiftRequest(
    String action,
    String schedule,
    Optional<Instant> from,
    Optional<Instant> until,
    String reason,
    String clickId) {
  public static final String TAKE = "take";
  public static final String GIVE_BACK = "give-back";
}
