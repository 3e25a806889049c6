package dev.tasuki.incidents.drill;

import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SignedAs;
import java.time.Instant;

/**
 * A drill, as an organiser asked for it and the starter signs it.
 *
 * @param organisers the group, with {@code @}, that alone sees its faults
 */
@SignedAs("DrillRecord")
public record DrillRecord(
    String id, DrillScenario scenario, Person organiser, String organisers, Instant at) {
  /** The name under which a drill speaks in its incident, so that no organiser is given away. */
  public static final String CONTROL = IncidentRecord.DRILL_CONTROL;
}
