package dev.tasuki.workflows.incident.state;

import java.time.Instant;

/** A scheduled action. Running it must move or remove the deadline. */
record Deadline(Instant at, Runnable happen) {}
