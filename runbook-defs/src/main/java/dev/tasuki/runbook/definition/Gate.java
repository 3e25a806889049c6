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
 * @param limit the keys {@code for} and {@code up-to}
 */
@LeavesOutEmpty
public record Gate(
    Template ask,
    List<String> approvers,
    Optional<Duration> expires,
    OnDenied onDenied,
    Optional<TimeLimit> limit) {
  public Gate {
    approvers = List.copyOf(approvers);
  }

  /** A gate whose changes stay. */
  public Gate(Template ask, List<String> approvers, Optional<Duration> expires, OnDenied onDenied) {
    this(ask, approvers, expires, onDenied, Optional.empty());
  }

  /** The same, asked of these groups. */
  public Gate by(List<String> others) {
    return new Gate(ask, others, expires, onDenied, limit);
  }
}
