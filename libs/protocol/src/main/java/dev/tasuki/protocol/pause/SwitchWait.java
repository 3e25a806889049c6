package dev.tasuki.protocol.pause;

import dev.tasuki.runs.start.RunReference;

/**
 * A run's request to be signalled when a pause or freeze may have been lifted.
 *
 * @param revision the switchboard revision that blocked it; if something was lifted since, the run
 *     is signalled at once
 */
public record SwitchWait(RunReference run, int revision) {
  /** The request of a child that was paused with its parent. It knows no revision. */
  public static SwitchWait ofPausedChild(RunReference run) {
    return new SwitchWait(run, Integer.MAX_VALUE);
  }
}
