package dev.tasuki.diagnosis.snapshot;

import java.time.Instant;

/** One line that a container wrote, masked. */
public record LogLine(Instant at, String text) {}
