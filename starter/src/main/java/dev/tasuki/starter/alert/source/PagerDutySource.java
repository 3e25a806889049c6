package dev.tasuki.starter.alert.source;

import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.PostedJson;
import dev.tasuki.starter.alert.sender.SignedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A webhook of PagerDuty, version 3. An incident fires when it is triggered or reopened. */
final class PagerDutySource implements AlertSource {
  /** PagerDuty repeats a delivery for 48 hours. */
  private static final Duration OLDEST = Duration.ofHours(50);

  private static final Pattern OWN_KEY =
      Pattern.compile("^tasuki|^[-a-z0-9]+:[-a-z0-9]+:[0a-z2-7][a-z2-7]{9}(?![a-z0-9])");

  /** Its signature has no time of its own, and covers the one in the body. */
  @Override
  public Optional<String> authenticate(AlertDelivery post) {
    SignedTime.check(post.json().required("/event/occurred_at"), post.received(), OLDEST);
    return Optional.empty();
  }

  @Override
  public AlertBatch read(AlertDelivery post) {
    PostedJson event = post.json().at("/event");
    PostedJson incident = event.at("/data");
    String type = event.required("/event_type");
    Instant at = event.time("/occurred_at");
    if (!List.of("incident.triggered", "incident.reopened", "incident.resolved").contains(type)) {
      return AlertBatch.of(
          new AlertBuilder("pagerduty", type, event.required("/id"), at)
              .status(Alert.Status.IGNORED));
    }
    AlertBuilder alert =
        new AlertBuilder("pagerduty", incident.text("/title"), incident.required("/id"), at)
            .label(
                "severity",
                AlertSeverity.of(incident.text("/priority/summary", "/urgency").replace("-", ""))
                    .word())
            .label("incident", incident.text("/id"))
            .label("number", incident.text("/number"))
            .label("service", incident.text("/service/summary"))
            .label("serviceId", incident.text("/service/id"))
            .label("priority", incident.text("/priority/summary"))
            .label("urgency", incident.text("/urgency"))
            .label("key", incident.text("/incident_key"))
            .link(incident.text("/html_url"))
            .detail(incident);
    // A run that pages users must not start the next run.
    if (event.text("/client/name").equals("Tasuki")
        || OWN_KEY.matcher(incident.text("/incident_key")).find()) {
      return AlertBatch.of(alert.status(Alert.Status.IGNORED));
    }
    return AlertBatch.of(type.equals("incident.resolved") ? alert.resolvedWithoutEpisode() : alert);
  }
}
