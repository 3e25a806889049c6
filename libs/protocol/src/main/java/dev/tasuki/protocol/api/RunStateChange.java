package dev.tasuki.protocol.api;

import java.time.Instant;
import java.util.Optional;

/**
 * The body of a call-back.
 *
 * @param sequence counts the states of this run, from 1
 * @param at when the run came into the state
 * @param ended whether this is its last state
 * @param caveat {@code incomplete} if it is done without some of its work, or {@code check-failed}
 *     if it is refused because a check has found a fault
 */
public record RunStateChange(
    String run,
    String runbook,
    String target,
    String mode,
    String state,
    int sequence,
    Instant at,
    boolean ended,
    Links links,
    Optional<String> caveat) {}
