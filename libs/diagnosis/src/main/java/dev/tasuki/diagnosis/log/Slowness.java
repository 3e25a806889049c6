package dev.tasuki.diagnosis.log;

import java.util.Optional;

/**
 * How long the slow requests of a route, or the slow runs of an operation, have taken.
 *
 * @param seconds their mean
 * @param usual the mean before they began; absent if the log does not show a fast time
 * @param outOf how many there were since they began, with the fast ones
 * @param over the latest ones were fast again
 */
public record Slowness(
    boolean ofRoute, double seconds, Optional<Double> usual, long outOf, boolean over) {}
