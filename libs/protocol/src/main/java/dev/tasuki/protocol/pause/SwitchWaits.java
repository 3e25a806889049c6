package dev.tasuki.protocol.pause;

/**
 * Confirms that the run is subscribed. A signal follows when a pause or freeze is lifted.
 *
 * @param resumed for {@link SwitchWait#ofPausedChild}: no run around it is paused any more
 */
public record SwitchWaits(String run, boolean resumed) {
  public SwitchWaits(String run) {
    this(run, false);
  }
}
