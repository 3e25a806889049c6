package dev.tasuki.starter.alert.source;

import dev.tasuki.starter.alert.sender.PostedJson;

/** Grafana Alerting's webhook: Alertmanager's, with organisations, values and more links. */
final class GrafanaSource extends AlertmanagerSource {
  @Override
  String version() {
    return "1";
  }

  @Override
  AlertBuilder alert(PostedJson alert) {
    return alert("grafana", alert.text("/orgId") + "/", alert)
        .label("ruleUID", alert.text("/ruleUID"))
        .annotation("dashboardURL", alert.text("/dashboardURL"))
        .annotation("panelURL", alert.text("/panelURL"))
        .annotation("silenceURL", alert.text("/silenceURL"))
        .detail(alert.at("/values"));
  }
}
