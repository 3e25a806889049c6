package dev.tasuki.protocol.api;

import java.time.Instant;

/**
 * The body of a call-back.
 *
 * @param sequence counts the states of this run, from 1
 * @param at when the run came into the state
 * @param ended whether this is its last state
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
    Links links) {}
