package dev.tasuki.protocol.api;

import java.time.Instant;

/** {@code POST /api/v1/delayed-starts}. */
public record DelayedStartRequest(StartRequest start, Instant at) {}
