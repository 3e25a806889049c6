package dev.tasuki.starter.alert;

import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/**
 * An alert that a runbook answers, and for which nothing is started.
 *
 * @param outcome as it is counted
 * @param target that the alert names; empty where it is not the reason
 */
record UnstartedAlert(
    Alert alert, String runbook, String outcome, String target, RunbookException why) {
  private static final int LONGEST = 1_000;

  AlertAnswer.NotStarted answer() {
    return new AlertAnswer.NotStarted(alert.name(), runbook, why.error().id(), message().english());
  }

  Notice notice() {
    return new Notice(
        Notice.Kind.ALERT,
        alert.name(),
        runbook,
        Optional.of(why.error()),
        message(),
        "/runbook start " + runbook);
  }

  /** Users are told once of those that are fixed alike. */
  List<String> kind(String integration) {
    // Which label is missing or which expression fails, but no value of this one alert.
    String fault =
        why.error() == RunbookError.EXPRESSION_INVALID
            ? why.text().argumentOf("expression.no-value", 0).orElse(message()).english()
            : target;
    return List.of(integration, alert.name(), runbook, outcome, fault);
  }

  Text message() {
    return Bounded.line(why.text(), LONGEST);
  }
}
