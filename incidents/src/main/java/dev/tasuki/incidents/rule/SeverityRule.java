package dev.tasuki.incidents.rule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One row of the table {@code severities}.
 *
 * @param call groups and members who are called at once; {@code @owner} owns the target
 * @param then those who are called as well once nobody has answered in time
 * @param answerWithin absent: responders are told once, and nobody waits for an answer
 * @param newsEvery absent: a status update is due only when something changes
 * @param outsideNewsEvery the same for customers and partners
 * @param raiseAfter how long an incident stays unmitigated at this severity before it is raised
 * @param reviewWithinDays business days
 */
public record SeverityRule(
    List<String> call,
    List<String> then,
    List<PagingMethod> by,
    Optional<Duration> answerWithin,
    Optional<Duration> newsEvery,
    Optional<Duration> outsideNewsEvery,
    Optional<Duration> raiseAfter,
    ReviewKind review,
    int reviewWithinDays) {
  public SeverityRule {
    call = List.copyOf(call);
    then = List.copyOf(then);
    by = List.copyOf(by);
  }
}
