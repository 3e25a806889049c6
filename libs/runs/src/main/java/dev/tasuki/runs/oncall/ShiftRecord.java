package dev.tasuki.runs.oncall;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SignedAs;
import java.time.Instant;
import java.util.List;

/**
 * A member takes over a shift, or gives shifts back.
 *
 * @param taken false to give back
 * @param holders who takes it; or whose takeovers end at {@code from}
 * @param until the end of what is taken, or of the last that is given back
 * @param clickId names this one order; the same one sent twice counts once
 */
@SignedAs("ShiftRecord")
public record ShiftRecord(
    String schedule,
    boolean taken,
    List<String> holders,
    Instant from,
    Instant until,
    Person person,
    String reason,
    String clickId,
    Instant at) {
  public ShiftRecord {
    holders = List.copyOf(holders);
  }
}
