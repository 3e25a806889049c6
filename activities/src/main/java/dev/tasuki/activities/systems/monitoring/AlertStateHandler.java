package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.alert.AlertState.Input;
import dev.tasuki.catalogue.alert.AlertState.Output;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runs.signed.AlertOrigin;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says whether alerts fire. The one that started the run may come from another system than the
 * Alertmanager that is asked, so its sender is believed until it says that the alert is resolved.
 */
public record AlertStateHandler(MonitoringApis apis) implements ReadingHandler<Input, Output> {
  private static final Output RESOLVED = new Output(false, 0, Instant.EPOCH, false, false);
  private static final Output NOT_LISTED = new Output(false, 0, Instant.EPOCH, false, true);

  @Override
  public Output read(Input input, Attempt attempt) {
    Optional<AlertOrigin> own = attempt.proven().alert().filter(alert -> means(input, alert));
    if (attempt.proven().alert().isEmpty() && input.matchers().isEmpty()) {
      throw AlertmanagerApi.needsMatchers();
    }
    if (own.isPresent() && input.system().isEmpty() && !hasAlertmanager(attempt)) {
      return asSent(own.get(), attempt.call());
    }
    AlertmanagerReads api = apis.alertmanagerToRead(input.system(), attempt);
    List<SystemAnswer> alerts =
        input.matchers().isEmpty()
            ? own.flatMap(api::alert).stream().toList()
            : api.alerts(input.matchers());
    if (!alerts.isEmpty()) {
      return new Output(
          true,
          alerts.size(),
          alerts.getFirst().instant("/startsAt"),
          alerts.stream().allMatch(AlertmanagerReads::silenced),
          false);
    }
    // Alertmanager does not post the end of an alert that is silenced.
    return own.map(alert ->
            api.silencedBy(attempt.call(), alert) ? RESOLVED : asSent(alert, attempt.call()))
        .orElse(NOT_LISTED);
  }

  private static boolean means(Input input, AlertOrigin alert) {
    // The run of a schedule has an origin too, without an identity.
    return !alert.identity().isEmpty()
        && (input.matchers().isEmpty()
            || input.matchers().equals(Map.of("alertname", alert.name())));
  }

  private boolean hasAlertmanager(Attempt attempt) {
    return apis.declaresAlertmanager(attempt) || apis.polled().ofOwnAlert(attempt).isPresent();
  }

  private static Output asSent(AlertOrigin alert, ActionCall call) {
    return call.alertResolved().isPresent()
        ? RESOLVED
        : new Output(true, 1, alert.since(), false, false);
  }
}
