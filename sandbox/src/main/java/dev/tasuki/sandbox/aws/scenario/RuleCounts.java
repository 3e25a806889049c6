package dev.tasuki.sandbox.aws.scenario;

import java.util.IdentityHashMap;

/** How many requests each entry has matched, for {@code skip} and {@code times}. */
final class RuleCounts {
  private final IdentityHashMap<RequestFilter, Long> counts = new IdentityHashMap<>();

  /** Counts a request that matches, and says whether the entry applies to it. */
  boolean take(RequestFilter filter) {
    return filter.appliesAfter(counts.merge(filter, 1L, Long::sum) - 1);
  }
}
