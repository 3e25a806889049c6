package dev.tasuki.activities.dispatch;

import java.util.SortedMap;

/** Sends an attempt's heartbeats to Temporal, and returns whether the attempt is still current. */
public interface Heartbeats {
  /** Sends one heartbeat and waits for the answer. */
  Standing beat(SortedMap<String, Object> details);

  /** Runs the loop that sends heartbeats while the handler works. */
  default void keepSending(String step, Runnable loop) {
    Thread.ofVirtual().name("heartbeat of " + step).start(loop);
  }

  /** What Temporal says of an attempt. */
  enum Standing {
    CURRENT,
    CANCELLED,
    /** An operator has paused or reset the activity in Temporal. */
    SUSPENDED,
    /** The attempt has timed out or was replaced, so Temporal ignores its result. */
    GONE,
    /** Temporal did not answer. */
    UNREACHABLE
  }
}
