package dev.tasuki.protocol.pause;

/** Confirms that the run is subscribed. A signal follows when a pause or freeze is lifted. */
public record SwitchWaits(String run) {}
