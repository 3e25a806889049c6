package dev.tasuki.runbook.definition;

import dev.tasuki.values.json.LeavesOutEmpty;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An approval that a change waits for.
 *
 * @param ask the text of the request
 * @param approvers groups that must each approve once, in addition to the policy
 * @param expires can shorten the policy's expiry, but not extend it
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
