package dev.tasuki.starter.delayed;

import dev.tasuki.runs.signed.SignedAs;
import java.time.Instant;

/**
 * That a user has asked for a start at a later time. It allows nothing: the start is checked and
 * signed when it is due.
 *
 * @param requester only a name, since the groups of that later time count
 * @param key the request id from which the id of the run follows
 * @param request a {@link StartRequest} as JSON, with the digest of the definition
 */
@SignedAs("DelayedStartRecord")
public record DelayedStartRecord(
    String run, String requester, Instant requestedAt, Instant at, String key, String request) {}
