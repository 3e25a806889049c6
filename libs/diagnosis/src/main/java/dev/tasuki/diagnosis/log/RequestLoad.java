package dev.tasuki.diagnosis.log;

import java.util.Optional;

/**
 * The requests that a container got while it met a limit.
 *
 * @param rate per second
 * @param usualRate per second before that; absent if the log does not show that time
 * @param client the one among several that sent most of the limited requests; else empty
 * @param ofClient it sent at least so many of the limited requests
 */
public record RequestLoad(double rate, Optional<Double> usualRate, String client, long ofClient) {}
