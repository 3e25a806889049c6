package dev.tasuki.sandbox.alert;

import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** An alert as its source posts it, to the sandbox's integration for that source. */
public record SourcePost(String integration, String body) {
  /** The sandbox has an integration named after each; Alertmanager's is {@code main}. */
  public static final List<String> INTEGRATIONS =
      List.of("datadog", "eventbridge", "falco", "grafana", "pagerduty");

  /**
   * A firing alert. Labels go where the source has them, so one that it cannot have is lost.
   *
   * @param region of an alert of AWS that names none
   */
  public static SourcePost of(RunbookTestAlert alert, Instant since, String region) {
    PostWriter post = new PostWriter(alert, since);
    String integration =
        switch (alert.source()) {
          case "alertmanager" -> {
            group(post, "4");
            yield "main";
          }
          case "grafana" -> {
            group(post, "1");
            yield "grafana";
          }
          case "falco" -> {
            falco(post);
            yield "falco";
          }
          case "datadog" -> {
            datadog(post);
            yield "datadog";
          }
          case "pagerduty" -> {
            pagerDuty(post);
            yield "pagerduty";
          }
          default -> {
            AwsEvents.write(post, region);
            yield "eventbridge";
          }
        };
    return new SourcePost(integration, post.text());
  }

  private static void group(PostWriter post, String version) {
    post.put("/version", version)
        .put("/status", "firing")
        .put("/alerts/0/status", "firing")
        .put("/alerts/0/labels", post.labels())
        .put("/alerts/0/annotations", post.alert.annotations())
        .put("/alerts/0/startsAt", post.since)
        .put("/alerts/0/fingerprint", Json.digest(post.labels()).substring(7, 23));
  }

  private static void falco(PostWriter post) {
    String priority =
        switch (post.alert.severity()) {
          case CRITICAL -> "Critical";
          case HIGH -> "Error";
          case MEDIUM -> "Warning";
          case LOW -> "Notice";
          case INFO -> "Informational";
        };
    post.put("/output_fields", post.alert.detail())
        .put("/uuid", post.id())
        .put("/rule", post.name())
        .put("/time", post.since)
        .put("/source", "syscall")
        .put("/output", post.summary())
        .label("/priority", "priority")
        .put("/priority", priority)
        .label("/hostname", "node")
        .label("/output_fields/cluster", "cluster")
        .label("/output_fields/account", "account")
        .label("/output_fields/k8s.ns.name", "namespace")
        .label("/output_fields/k8s.pod.name", "pod")
        .label("/output_fields/container.name", "container")
        .label("/output_fields/container.image.repository", "image");
  }

  private static void datadog(PostWriter post) {
    post.put("/id", post.id())
        .put("/alert_id", "1")
        .put("/alert_cycle_key", post.id())
        .put("/alert_transition", "Triggered")
        .put("/title", "[Triggered] " + post.name())
        .put("/date", Long.toString(post.since.toEpochMilli()))
        .put(
            "/tags",
            post.labels().entrySet().stream()
                .map(tag -> tag.getKey() + ":" + tag.getValue())
                .collect(Collectors.joining(",")));
  }

  private static void pagerDuty(PostWriter post) {
    post.put("/event/data", post.alert.detail())
        .put("/event/id", post.id())
        .put("/event/event_type", "incident.triggered")
        .put("/event/occurred_at", post.since)
        .put("/event/data/id", post.id())
        .put("/event/data/title", post.name())
        .label("/event/data/number", "number")
        .label("/event/data/service/summary", "service")
        .label("/event/data/urgency", "urgency")
        .label("/event/data/priority/summary", "priority")
        .put(
            "/event/data/priority/summary",
            "P" + (List.of(AlertSeverity.values()).indexOf(post.alert.severity()) + 1));
  }
}
