package dev.tasuki.worker.pause;

import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Switchboard;

/** Where a worker reads what is paused. */
@FunctionalInterface
public interface SwitchboardSource {
  /**
   * The board as it is now, or a little later.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code SWITCHES_UNKNOWN} where it cannot be
   *     rebuilt yet, {@code TEMPORAL_UNREACHABLE} where nobody answers
   */
  Switchboard read(Replication replication, Failover.Fencing fencing);
}
