package dev.tasuki.starter.alert.source;

import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.PostedJson;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** An event of Falco or falcosidekick. One shell makes hundreds, so equal ones are one alert. */
final class FalcoSource implements AlertSource {
  private static final Duration WINDOW = Duration.ofMinutes(15);

  @Override
  public AlertBatch read(AlertDelivery post) {
    PostedJson event = post.json();
    PostedJson fields = event.at("/output_fields");
    String rule = event.required("/rule");
    Map<String, String> about =
        Map.of(
            "source", event.text("/source"),
            "node", event.text("/hostname"),
            "cluster", fields.text("/cluster"),
            "account", fields.text("/account", "/ct.user.accountid"),
            "region", fields.text("/region", "/ct.region"),
            "namespace", fields.text("/k8s.ns.name", "/k8smeta.ns.name", "/ka.target.namespace"),
            "pod", fields.text("/k8s.pod.name", "/k8smeta.pod.name", "/ka.target.pod.name"),
            "object", fields.text("/ka.target.name"),
            "containerId", fields.text("/container.id"));
    AlertBuilder alert =
        new AlertBuilder("falco", rule, Json.digest(List.of(rule, about)), event.time("/time"))
            .window(post.settings().window().orElse(WINDOW))
            .label("priority", event.text("/priority"))
            .label("severity", AlertSeverity.of(event.text("/priority")).word())
            .label("container", fields.text("/container.name"))
            .label("image", fields.text("/container.image.repository"))
            .label("tags", String.join(",", event.texts("/tags")))
            // Users are not shown the output: it quotes command lines, which may hold secrets.
            .annotation("output", event.text("/output"))
            .detail(fields);
    about.forEach((name, value) -> alert.label(name, value.equals("<NA>") ? "" : value));
    return AlertBatch.of(alert);
  }
}
