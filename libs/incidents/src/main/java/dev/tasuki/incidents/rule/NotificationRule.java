package dev.tasuki.incidents.rule;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * The rule for a regulatory notification. Tasuki tracks the deadline; lawyers decide whether it
 * applies.
 *
 * @param trigger the discovery that starts the deadline, such as {@code personal-data}
 * @param within counted from when responders became aware
 * @param owner the responsible group, with {@code @}; empty for the commander
 * @param calendar present if {@code within} is in calendar days instead of elapsed time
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
