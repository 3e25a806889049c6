package dev.tasuki.starter.alert.source;

import static java.util.Map.entry;

import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.outbound.Outbound;
import java.util.Map;
import java.util.Objects;

/** The source for each name of {@link AlertSettings#SOURCES}. */
public final class AlertSources {
  private final Map<String, AlertSource> sources;

  /** Creates sources for parsing only. Authentication needs outbound settings to reach SNS. */
  public AlertSources() {
    this(Outbound.UNSET);
  }

  public AlertSources(Outbound outbound) {
    this.sources =
        Map.ofEntries(
            entry("alertmanager", new AlertmanagerSource()),
            entry("grafana", new GrafanaSource()),
            entry("sns", new SnsSource(this::named, outbound)),
            entry("sqs", new SqsSource(this::named)),
            entry("eventbridge", new EventBridgeSource()),
            entry("guardduty", new GuardDutySource()),
            entry("securityhub", new SecurityHubSource()),
            entry("health", new HealthSource()),
            entry("falco", new FalcoSource()),
            entry("datadog", new DatadogSource()),
            entry("pagerduty", new PagerDutySource()),
            entry("generic", new GenericSource()));
  }

  public AlertSource named(String name) {
    return Objects.requireNonNull(sources.get(name), name);
  }
}
