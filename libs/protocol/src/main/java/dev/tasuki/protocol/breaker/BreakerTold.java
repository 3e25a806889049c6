package dev.tasuki.protocol.breaker;

/**
 * Users were told.
 *
 * @param message where, as the channel knows it
 */
public record BreakerTold(String message) {}
