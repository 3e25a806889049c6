package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.alert.QueryAlerts.Alert;
import dev.tasuki.catalogue.alert.QueryAlerts.Input;
import dev.tasuki.catalogue.alert.QueryAlerts.Output;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.altered.AlterationLog;
import java.util.List;

/** Reads the alerts that fire. */
public record QueryAlertsHandler(MonitoringApis apis) implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    List<Alert> all =
        apis.alertmanagerToRead(input.system(), attempt).alerts(input.matchers()).stream()
            .filter(
                alert -> !input.matchers().isEmpty() || mayBeAbout(attempt.call().target(), alert))
            .map(QueryAlertsHandler::alert)
            .filter(alert -> input.silenced() || !alert.silenced())
            .toList();
    return new Output(
        all.stream().collect(AlterationLog.atMost(100)),
        all.size(),
        all.stream().map(Alert::name).distinct().sorted().collect(AlterationLog.atMost(200)));
  }

  /** Prometheus may know a cluster by its EKS name or ARN, or give no name at all. */
  private static boolean mayBeAbout(Target target, SystemAnswer alert) {
    String cluster = alert.line("/labels/cluster", 512).replaceFirst("^arn:.*:cluster/", "");
    return !target.kind().equals("cluster")
        || List.of("", target.name(), target.eks().orElse("")).contains(cluster);
  }

  private static Alert alert(SystemAnswer alert) {
    String summary = alert.line("/annotations/summary", 512);
    return new Alert(
        alert.line("/labels/alertname", 253),
        alert.line("/labels/severity", 63),
        MetricLabels.bounded(alert.texts("/labels")),
        summary.isEmpty() ? alert.line("/annotations/description", 512) : summary,
        alert.instant("/startsAt"),
        AlertmanagerReads.silenced(alert));
  }
}
