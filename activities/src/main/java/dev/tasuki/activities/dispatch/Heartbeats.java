package dev.tasuki.activities.dispatch;

import java.util.SortedMap;

/** Sends an attempt's heartbeats to Temporal, and returns whether the attempt is still current. */
interface Heartbeats {
  /** Sends one heartbeat and waits for the answer. */
  Standing beat(SortedMap<String, Object> details);

  enum Standing {
    CURRENT,
    CANCELLED,
    /** An operator has paused or reset the activity in Temporal. */
    SUSPENDED,
    /** Timed out or replaced: its answer counts for nothing any more. */
    GONE,
    /** Temporal did not answer. */
    UNREACHABLE
  }
}
