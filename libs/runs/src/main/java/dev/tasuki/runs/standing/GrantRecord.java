package dev.tasuki.runs.standing;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SignedAs;
import java.time.Instant;

/**
 * An approver's grant of a standing approval, or its revocation.
 *
 * @param digest of the {@link StandingRecord} that was shown
 * @param revision that was shown; each suspension raises it, so that earlier grants no longer count
 */
@SignedAs("GrantRecord")
public record GrantRecord(
    String id,
    String digest,
    int revision,
    boolean granted,
    Person person,
    String reason,
    Instant at) {}
