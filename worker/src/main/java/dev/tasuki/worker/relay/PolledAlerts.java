package dev.tasuki.worker.relay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns the lists that an Alertmanager gives into the notifications that it would have sent. */
final class PolledAlerts {
  /**
   * The interval at which alerts are resent. It matches the Alertmanager route in the
   * documentation.
   */
  private static final Duration REPEAT = Duration.ofHours(1);

  private static final Duration HEARTBEAT = Duration.ofMinutes(1);
  private static final Set<String> NO_FAILURES = Set.of("Watchdog", "InfoInhibitor");

  private record Sent(ObjectNode alert, Instant at, Instant ends) {}

  private final Map<String, Sent> sent = new HashMap<>();
  private final Optional<String> heartbeat;

  /** The heartbeat is the name of an alert that always fires, if the integration expects one. */
  PolledAlerts(Optional<String> heartbeat) {
    this.heartbeat = heartbeat;
  }

  /**
   * What is to be sent now. An alert that has left the list counts as resolved only once its own
   * end has passed, since an Alertmanager that restarts forgets all alerts for a while.
   */
  List<ObjectNode> due(List<JsonNode> listed, Instant now) {
    List<ObjectNode> due = new ArrayList<>();
    Set<String> present = new HashSet<>();
    for (JsonNode alert : listed) {
      present.add(key(alert));
      sent.computeIfPresent(
          key(alert), (_, earlier) -> new Sent(earlier.alert(), earlier.at(), endOf(alert)));
      if (alert.at("/status/state").asText().equals("active") && isDue(alert, now)) {
        due.add(firing(alert));
      }
    }
    sent.forEach(
        (key, one) -> {
          if (!present.contains(key) && !now.isBefore(one.ends())) {
            due.add(
                one.alert()
                    .deepCopy()
                    .put("status", "resolved")
                    .put("endsAt", one.ends().toString()));
          }
        });
    return due;
  }

  /** Notes that the starter has answered these. */
  void delivered(List<ObjectNode> alerts, Instant now) {
    for (ObjectNode alert : alerts) {
      if (alert.path("status").asText().equals("resolved")) {
        sent.remove(key(alert));
      } else {
        sent.put(key(alert), new Sent(alert, now, endOf(alert)));
      }
    }
  }

  private boolean isDue(JsonNode alert, Instant now) {
    String name = alert.at("/labels/alertname").asText();
    boolean isHeartbeat = heartbeat.equals(Optional.of(name));
    if (NO_FAILURES.contains(name) && !isHeartbeat) {
      return false;
    }
    Sent earlier = sent.get(key(alert));
    return earlier == null || !now.isBefore(earlier.at().plus(isHeartbeat ? HEARTBEAT : REPEAT));
  }

  private static ObjectNode firing(JsonNode alert) {
    ObjectNode copy = alert.deepCopy();
    return copy.retain("labels", "annotations", "startsAt", "endsAt", "generatorURL", "fingerprint")
        .put("status", "firing");
  }

  private static String key(JsonNode alert) {
    return alert.path("fingerprint").asText() + " " + alert.path("startsAt").asText();
  }

  private static Instant endOf(JsonNode alert) {
    return OffsetDateTime.parse(alert.path("endsAt").asText()).toInstant();
  }
}
