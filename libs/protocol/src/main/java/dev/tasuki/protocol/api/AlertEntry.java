package dev.tasuki.protocol.api;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A group of alerts with the same name and outcome.
 *
 * @param messageText for the latest alert: why it started nothing, or the command that starts the
 *     suppressed run
 */
public record AlertEntry(
    Case what, long count, Instant first, Instant last, @WithEnglish("message") Text messageText) {
  public AlertEntry {
    Stream.of(what, first, last, messageText).forEach(Objects::requireNonNull);
  }

  /**
   * What they have in common; empty text where something does not apply.
   *
   * @param outcome as in the metric {@code tasuki_alerts_total}
   */
  public record Case(
      String integration,
      String alert,
      String severity,
      String outcome,
      String runbook,
      String target,
      String run) {
    public Case {
      Stream.of(integration, alert, severity, outcome, runbook, target, run)
          .forEach(Objects::requireNonNull);
    }
  }

  /** Both as one. */
  public AlertEntry plus(AlertEntry other) {
    AlertEntry later = last.isAfter(other.last) ? this : other;
    return new AlertEntry(
        what,
        count + other.count,
        first.isBefore(other.first) ? first : other.first,
        later.last,
        later.messageText);
  }
}
