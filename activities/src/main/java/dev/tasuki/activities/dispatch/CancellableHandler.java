package dev.tasuki.activities.dispatch;

/**
 * A handler whose waits end at once when its step is cancelled, because it has to take back a
 * request that is still pending. Any other shipped change is stopped only at its next fence.
 */
public interface CancellableHandler {}
