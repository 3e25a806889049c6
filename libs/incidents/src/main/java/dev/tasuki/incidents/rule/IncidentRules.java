package dev.tasuki.incidents.rule;

import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rules that incidents are led by.
 *
 * @param severities a row for each severity
 * @param csirt the group that is called for incidents of security, and that sees restricted ones
 * @param silentCommander how long a commander may leave a reminder unanswered
 * @param longestCommand how long one person commands before a hand-over is due
 */
public record IncidentRules(
    SortedMap<IncidentSeverity, SeverityRule> severities,
    List<NotificationRule> reporting,
    Optional<String> csirt,
    Duration silentCommander,
    Duration longestCommand) {
  private static final List<String> OWNER = List.of("@owner");

  /** Those of an installation without an on-call schedule that says nothing about incidents. */
  public static final IncidentRules DEFAULT = calling(List.of(), List.of());

  public IncidentRules {
    severities = Collections.unmodifiableSortedMap(new TreeMap<>(severities));
    reporting = List.copyOf(reporting);
  }

  /**
   * The default rules.
   *
   * @param notification the on-call responders, paged with the owner for the two highest severities
   * @param backup the responders that those pages escalate to
   */
  public static IncidentRules calling(List<String> notification, List<String> backup) {
    List<String> all = Stream.concat(notification.stream(), OWNER.stream()).toList();
    SortedMap<IncidentSeverity, SeverityRule> rows = new TreeMap<>();
    rows.put(
        IncidentSeverity.SEV1,
        new SeverityRule(
            all,
            backup,
            List.of(PagingMethod.values()),
            minutes(5),
            minutes(15),
            minutes(30),
            Optional.empty(),
            ReviewKind.FULL,
            5));
    rows.put(
        IncidentSeverity.SEV2,
        new SeverityRule(
            all,
            backup,
            List.of(PagingMethod.SLACK, PagingMethod.PAGER, PagingMethod.MAIL),
            minutes(5),
            minutes(30),
            minutes(60),
            minutes(240),
            ReviewKind.FULL,
            5));
    rows.put(
        IncidentSeverity.SEV3,
        new SeverityRule(
            OWNER,
            notification,
            List.of(PagingMethod.SLACK, PagingMethod.PAGER),
            minutes(15),
            minutes(120),
            Optional.empty(),
            minutes(120),
            ReviewKind.SHORT,
            10));
    rows.put(
        IncidentSeverity.SEV4,
        new SeverityRule(
            OWNER,
            List.of(),
            List.of(PagingMethod.SLACK),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            ReviewKind.TICKET,
            10));
    return new IncidentRules(
        rows,
        shippedNotifications(),
        Optional.empty(),
        Duration.ofMinutes(10),
        Duration.ofHours(4));
  }

  private static Optional<Duration> minutes(int minutes) {
    return Optional.of(Duration.ofMinutes(minutes));
  }

  /** Where a law gives a range or says "promptly", the clock is set to the early end. */
  private static List<NotificationRule> shippedNotifications() {
    record Row(String name, String trigger, int days) {}
    return Stream.of(
            new Row("appi-final", "personal-data", 30),
            new Row("appi-persons", "personal-data", 5),
            new Row("appi-prompt", "personal-data", 3),
            new Row("gdpr", "eu-personal-data", 3),
            new Row("pci-dss", "card-data", 1))
        .map(row ->
            new NotificationRule(
                row.name(),
                row.trigger(),
                Text.of("log.recipient." + row.name()).english(),
                Text.of("log.recipient." + row.name()).in(Locale.JAPANESE),
                Duration.ofDays(row.days()),
                "",
                calendarOf(row.name())))
        .toList();
  }

  /**
   * How the law counts the days of a shipped regulatory notification; empty for a period in hours.
   */
  public static Optional<CalendarDays> calendarOf(String notification) {
    return Optional.of(CalendarDays.APPI)
        .filter(_ -> List.of("appi-final", "appi-persons", "appi-prompt").contains(notification));
  }

  public SeverityRule of(IncidentSeverity severity) {
    return Optional.ofNullable(severities.get(severity)).orElseThrow();
  }

  /** The regulatory notifications whose clocks start once this is known. */
  public List<NotificationRule> notificationsOf(String trigger) {
    return reporting.stream()
        .filter(notification -> notification.trigger().equals(trigger))
        .toList();
  }

  /** All that can start a clock, sorted. */
  public List<String> triggers() {
    return reporting.stream().map(NotificationRule::trigger).distinct().sorted().toList();
  }
}
