package dev.tasuki.workflows.incident.state;

import java.time.Instant;

/** Something that happens by time. Once it has happened, it is not due at that time any more. */
record Deadline(Instant at, Runnable happen) {}
