package dev.tasuki.activities.script;

/**
 * The right to start one script once at a place. It is stored in the run's history.
 *
 * @param ticket what else the place needs to find it again, such as a pod's name and UID; short and
 *     not secret. It comes back through Temporal, so the place validates it before use
 */
public record Reservation(String name, String ticket) {}
