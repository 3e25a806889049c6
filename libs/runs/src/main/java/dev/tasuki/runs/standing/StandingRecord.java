package dev.tasuki.runs.standing;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.Optional;

/**
 * A member's request for a standing approval.
 *
 * @param firstOfLine if it was made from an earlier standing approval, the id of the first in that
 *     line of renewals
 */
@SignedAs("StandingRecord")
public record StandingRecord(
    String id,
    StandingTerms terms,
    Person person,
    String reason,
    Instant at,
    Optional<String> firstOfLine) {

  /** The same for a standing approval and all that were requested from it. */
  public String line() {
    return firstOfLine.orElse(id);
  }

  /**
   * Whether granting this request ends an earlier one. Two stand side by side in one place only if
   * they were requested apart, and no start fits both.
   */
  public boolean renews(StandingRecord earlier) {
    return terms.place().equals(earlier.terms.place())
        && (line().equals(earlier.line()) || terms.sharesAStartWith(earlier.terms));
  }

  /** What a grant names. */
  public String digest() {
    return Json.digest(this);
  }
}
