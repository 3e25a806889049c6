package dev.tasuki.monitoring;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHand;
import dev.tasuki.catalogue.alert.AlertState.Input;
import dev.tasuki.catalogue.alert.AlertState.Output;
import dev.tasuki.outbound.SystemAnswer;
import dev.tasuki.record.AlertOrigin;
import java.time.Instant;
import java.util.List;

/** Says whether alerts fire. The one that started the run is found by its fingerprint. */
public record AlertStateHand(MonitoringApis apis) implements ReadingHand<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    AlertmanagerApi api = apis.alertmanager(input.system(), attempt);
    List<SystemAnswer> alerts =
        input.matchers().isEmpty()
            ? api.alert(origin(attempt)).stream().toList()
            : api.alerts(input.matchers());
    return alerts.isEmpty()
        ? new Output(false, 0, Instant.EPOCH, false)
        : new Output(
            true,
            alerts.size(),
            alerts.getFirst().instant("/startsAt"),
            alerts.stream().allMatch(AlertmanagerApi::silenced));
  }

  private static AlertOrigin origin(Attempt attempt) {
    return attempt.proven().alert().orElseThrow(AlertmanagerApi::needsMatchers);
  }
}
