package dev.tasuki.incidents.rule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One row of the table {@code severities}.
 *
 * @param call the groups and members to page at once; {@code @owner} is the target's owner
 * @param then those to page as well if nobody acknowledges in time
 * @param answerWithin the time to acknowledge; if absent, responders are notified once and need not
 *     acknowledge
 * @param newsEvery the interval of status updates; if absent, one is due only when something
 *     changes
 * @param outsideNewsEvery the same for customer updates
 * @param raiseAfter how long an incident may stay unmitigated before its severity is raised
 * @param reviewWithinDays in business days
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
