package dev.tasuki.incident.rule;

import java.time.Duration;
import java.util.Locale;

/**
 * A duty to tell somebody outside. Whether it applies is for lawyers to say; Tasuki keeps its
 * clock.
 *
 * @param trigger what people must know for the clock to start, such as {@code personal-data}
 * @param within counted from when people knew
 * @param owner group with {@code @} that answers for it; empty for the commander
 */
public record ReportingDuty(
    String name,
    String trigger,
    String recipient,
    String recipientJa,
    Duration within,
    String owner) {

  /** Who is told, in the reader's language. */
  public String recipient(Locale language) {
    return language.getLanguage().equals("ja") ? recipientJa : recipient;
  }
}
