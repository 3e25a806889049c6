package dev.tasuki.runbook.definition;

import dev.tasuki.values.json.LeavesOutEmpty;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An approval request to approvers that a change waits for.
 *
 * @param ask the approval request
 * @param approvers groups of which one approval each is asked for, beyond what policy asks
 * @param expires overrides policy only to be shorter
 */
@LeavesOutEmpty
public record Gate(
    Template ask, List<String> approvers, Optional<Duration> expires, OnDenied onDenied) {
  public Gate {
    approvers = List.copyOf(approvers);
  }

  /** The same, asked of these groups. */
  public Gate by(List<String> others) {
    return new Gate(ask, others, expires, onDenied);
  }
}
