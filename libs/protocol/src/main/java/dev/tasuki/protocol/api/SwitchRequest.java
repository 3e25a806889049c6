package dev.tasuki.protocol.api;

import java.time.Instant;
import java.util.Optional;

/**
 * {@code POST /api/v1/switches}; exactly one of run, target, everything and failover.
 *
 * @param action {@code pause} or {@code resume}
 * @param run whole id, or the beginning of its last part
 * @param reason required to pause; at most 1,000 characters
 * @param failover the version of the failover that a resume confirms
 * @param since when the pause began that the user has seen; a resume counts for no later one
 */
public record SwitchRequest(
    String action,
    Optional<String> run,
    Optional<String> target,
    boolean everything,
    String reason,
    String clickId,
    Optional<Long> failover,
    Optional<Instant> since) {
  public SwitchRequest(
      String action,
      Optional<String> run,
      Optional<String> target,
      boolean everything,
      String reason,
      String clickId) {
    this(action, run, target, everything, reason, clickId, Optional.empty(), Optional.empty());
  }
}
