package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.SwitchedOff;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.failover.Replication;

/** Checks for pauses and freezes just before each change, using state at most 5 seconds old. */
@FunctionalInterface
public interface Switches {
  /**
   * Returns normally if the change may proceed.
   *
   * @throws SwitchedOff if a pause or freeze blocks it
   * @throws dev.tasuki.values.error.RunbookException {@code SWITCHES_UNKNOWN} if the state is
   *     unknown
   */
  void check(Change change);

  /**
   * The part of {@link #check} that also stops a change midway: this worker's side of a failover
   * must still be the active one.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code SWITCHES_UNKNOWN}
   */
  default void checkActive() {}

  /**
   * How the namespace is replicated at this moment.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code SWITCHES_UNKNOWN}
   */
  default Replication replication() {
    return Replication.NONE;
  }

  /**
   * A change that is about to be made.
   *
   * @param aside whether it is an undo or {@code finally} step, which no freeze blocks
   * @param place whether it acts on a target; a notification does not, so no freeze blocks it
   * @param requester the user who requested the run, and so may not exempt it from a freeze
   */
  record Change(ActionCall call, boolean aside, boolean place, String requester) {
    public boolean freezes() {
      return place && !aside;
    }
  }
}
