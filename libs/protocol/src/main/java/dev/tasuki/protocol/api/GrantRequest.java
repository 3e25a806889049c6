package dev.tasuki.protocol.api;

/** Grants the standing approval that was shown with this revision and digest. */
public record GrantRequest(int revision, String digest, String reason) {}
