package dev.tasuki.activities.kubernetes.access;

/** The identity that a worker uses to access a cluster. */
public enum Identity {
  /** May look at everything that runbooks look at, and change nothing. */
  READ,
  /** May change what runbooks change; a diagnosis uses it only for the Job of a reading script. */
  CHANGE
}
