package dev.tasuki.monitoring;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHand;
import dev.tasuki.catalogue.alert.QueryAlerts.Alert;
import dev.tasuki.catalogue.alert.QueryAlerts.Input;
import dev.tasuki.catalogue.alert.QueryAlerts.Output;
import dev.tasuki.outbound.SystemAnswer;
import java.util.List;
import java.util.Map;

/** Reads the alerts that fire. */
public record QueryAlertsHand(MonitoringApis apis) implements ReadingHand<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    Map<String, String> matchers =
        input.matchers().isEmpty() ? MetricLabels.of(attempt.call().target()) : input.matchers();
    List<Alert> all =
        apis.alertmanager(input.system(), attempt).alerts(matchers).stream()
            .map(QueryAlertsHand::alert)
            .filter(alert -> input.silenced() || !alert.silenced())
            .toList();
    return new Output(
        all.stream().limit(100).toList(),
        all.size(),
        all.stream().map(Alert::name).distinct().sorted().limit(200).toList());
  }

  private static Alert alert(SystemAnswer alert) {
    String summary = alert.line("/annotations/summary", 512);
    return new Alert(
        alert.line("/labels/alertname", 253),
        alert.line("/labels/severity", 63),
        MetricLabels.bounded(alert.texts("/labels")),
        summary.isEmpty() ? alert.line("/annotations/description", 512) : summary,
        alert.instant("/startsAt"),
        AlertmanagerApi.silenced(alert));
  }
}
