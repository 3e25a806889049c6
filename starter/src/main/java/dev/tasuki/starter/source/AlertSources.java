package dev.tasuki.starter.source;

import java.util.Map;
import java.util.Objects;

/** All sources, by the names of {@code AlertSettings.SOURCES}. */
public final class AlertSources {
  private final Map<String, AlertSource> sources =
      Map.ofEntries(
          Map.entry("alertmanager", new AlertmanagerSource()),
          Map.entry("datadog", new DatadogSource()),
          Map.entry("eventbridge", new EventBridgeSource()),
          Map.entry("falco", new FalcoSource()),
          Map.entry("generic", new GenericSource()),
          Map.entry("grafana", new GrafanaSource()),
          Map.entry("guardduty", new GuardDutySource()),
          Map.entry("health", new HealthSource()),
          Map.entry("pagerduty", new PagerDutySource()),
          Map.entry("sns", new SnsSource(this::named)),
          Map.entry("sqs", new SqsSource(this::named)));

  public AlertSource named(String name) {
    return Objects.requireNonNull(sources.get(name), name);
  }
}
