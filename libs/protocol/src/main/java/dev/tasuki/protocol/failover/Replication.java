package dev.tasuki.protocol.failover;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How Temporal replicates Tasuki's own namespace.
 *
 * @param version the failover version. Each event of a history has the one of its time, and 0 while
 *     the namespace was not global
 * @param active the cluster that is active
 * @param changes the times of the latest versions, the oldest first. Temporal also lists the first
 *     version once a cluster is added, so a single entry need not be a failover
 */
public record Replication(
    boolean global, long version, String active, List<String> clusters, List<Instant> changes) {
  public static final Replication NONE = new Replication(false, 0, "", List.of(), List.of());

  public Replication {
    clusters = List.copyOf(clusters);
    changes = List.copyOf(changes);
  }

  /** Whether the namespace has certainly failed over at some time. */
  public boolean hasFailedOver() {
    return changes.size() > 1;
  }

  /** Whether it has failed over since an event of this version. No clock takes part. */
  public boolean hasFailedOverSince(long eventVersion) {
    return eventVersion < version && (eventVersion > 0 || hasFailedOver());
  }

  public Optional<Instant> changedAt() {
    return changes.isEmpty() ? Optional.empty() : Optional.of(changes.getLast());
  }
}
