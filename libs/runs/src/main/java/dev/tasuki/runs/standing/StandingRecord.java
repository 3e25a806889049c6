package dev.tasuki.runs.standing;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.values.json.Json;
import java.time.Instant;

/** A member's request for a standing approval. */
@SignedAs("StandingRecord")
public record StandingRecord(
    String id, StandingTerms terms, Person person, String reason, Instant at) {
  /** What a grant names. */
  public String digest() {
    return Json.digest(this);
  }
}
