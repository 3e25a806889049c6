package dev.tasuki.incidents.rule;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * A duty to notify somebody outside, such as a regulator. Whether it applies is for lawyers to say;
 * Tasuki keeps its clock.
 *
 * @param trigger what responders must know for the clock to start, such as {@code personal-data}
 * @param within counted from when responders knew
 * @param owner group with {@code @} that answers for it; empty for the commander
 * @param calendar present where {@code within} is whole days of a calendar, and no elapsed time
 */
public record NotificationRule(
    String name,
    String trigger,
    String recipient,
    String recipientJa,
    Duration within,
    String owner,
    Optional<CalendarDays> calendar) {
  public Instant deadline(Instant known) {
    return calendar.map(it -> it.end(known, within.toDays())).orElseGet(() -> known.plus(within));
  }

  public NotificationRule countedBy(CalendarDays days) {
    return new NotificationRule(
        name, trigger, recipient, recipientJa, within, owner, Optional.of(days));
  }

  /** Who is told, in the reader's language. */
  public String recipient(Locale language) {
    return language.getLanguage().equals("ja") ? recipientJa : recipient;
  }
}
