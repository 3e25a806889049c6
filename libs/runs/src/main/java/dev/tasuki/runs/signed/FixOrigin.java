package dev.tasuki.runs.signed;

import dev.tasuki.runs.finding.RunFinding;
import java.util.Optional;

/**
 * Marks a run that carries out what a diagnosis has proposed, and the runs below it.
 *
 * @param diagnosis the id of that run
 * @param finding what it has found, bounded
 * @param openedBy who has asked for the fix, also where the alert counts as the requester
 * @param parts of that finding, if it names a cause; they are the run's finding until it has its
 *     own
 */
public record FixOrigin(
    String diagnosis, String finding, Person openedBy, Optional<RunFinding> parts) {
  public FixOrigin(String diagnosis, String finding, Person openedBy) {
    this(diagnosis, finding, openedBy, Optional.empty());
  }
}
