package dev.tasuki.starter.console.alert;

import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.starter.console.Tone;
import java.util.List;
import java.util.Set;

/** One page of received alerts, the latest first. */
public record AlertsPage(List<AlertEntry> entries, boolean more) {
  private static final Set<String> HANDLED =
      Set.of("started", "joined", "proposed", "resolved", "ignored");

  public static Tone tone(AlertEntry entry) {
    return HANDLED.contains(entry.what().outcome()) ? Tone.IDLE : Tone.HELD;
  }

  /**
   * Every outcome that has no text of its own is a reason why nothing was started, which the
   * entry's message gives.
   */
  public static String outcomeKey(AlertEntry entry) {
    String outcome = entry.what().outcome();
    if (outcome.startsWith("held-back")) {
      return "web.alerts.held-back";
    }
    return HANDLED.contains(outcome) || outcome.equals("unmatched")
        ? "web.alerts." + outcome
        : "web.alerts.unstarted";
  }
}
