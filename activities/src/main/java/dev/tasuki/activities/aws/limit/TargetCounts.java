package dev.tasuki.activities.aws.limit;

import dev.tasuki.protocol.activity.TargetClaim;

/** Counts the targets of runs against their limits, across all workers. */
@FunctionalInterface
public interface TargetCounts {
  /**
   * Counts a claim if it is within its limits.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code TEMPORAL_UNREACHABLE}
   */
  TargetClaim.Totals claim(TargetClaim claim);
}
