package dev.tasuki.worker.relay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.alert.ReplicaLabels;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the lists that an Alertmanager gives into the notifications that it would have sent. */
final class PolledAlerts {
  /**
   * The interval at which alerts are resent. It matches the Alertmanager route in the
   * documentation.
   */
  private static final Duration REPEAT = Duration.ofHours(1);

  private static final Duration HEARTBEAT = Duration.ofMinutes(1);
  private static final Set<String> NO_FAILURES = Set.of("Watchdog", "InfoInhibitor");

  /** Bounds what is kept of a replica that restarts again and again. */
  private static final int MOST_KEPT = 16;

  /** One alert from its first replica's start to its last replica's end. */
  static final class Episode {
    private final Map<String, ObjectNode> sent = new LinkedHashMap<>();
    private Instant sentAt = Instant.EPOCH;
    private Instant ends = Instant.EPOCH;
  }

  /** The replicas of one alert. They go into one post, so that the starter gives them one run. */
  record Notification(Episode episode, List<ObjectNode> alerts, boolean resolved) {}

  private final Set<Episode> episodes = new LinkedHashSet<>();
  private final Optional<String> heartbeat;
  private final ReplicaLabels replicaLabels;

  /** The heartbeat is the name of an alert that always fires, if the integration expects one. */
  PolledAlerts(Optional<String> heartbeat, ReplicaLabels replicaLabels) {
    this.heartbeat = heartbeat;
    this.replicaLabels = replicaLabels;
  }

  /**
   * What is to be sent now. An alert that has left the list counts as resolved only once its own
   * end has passed, since an Alertmanager that restarts forgets all alerts for a while.
   *
   * @param muted the fingerprints of the alerts that a time interval mutes
   */
  List<Notification> due(List<JsonNode> listed, Set<String> muted, Instant now) {
    Map<String, Episode> known = new HashMap<>();
    episodes.forEach(one -> one.sent.keySet().forEach(key -> known.put(key, one)));
    Set<Episode> gone = new LinkedHashSet<>(episodes);
    List<Notification> due = new ArrayList<>();
    for (List<JsonNode> replicas : byAlert(listed)) {
      List<Episode> going =
          replicas.stream().flatMap(one -> Stream.ofNullable(known.get(key(one)))).toList();
      going.forEach(gone::remove);
      Episode episode = going.isEmpty() ? new Episode() : going.getFirst();
      episode.ends = Collections.max(replicas.stream().map(PolledAlerts::endOf).toList());
      List<JsonNode> wanted = replicas.stream().filter(one -> isWanted(one, muted)).toList();
      if (wanted.stream().anyMatch(one -> isDue(one, episode, now))) {
        due.add(notification(episode, wanted));
      }
    }
    gone.stream().filter(one -> !now.isBefore(one.ends)).forEach(one -> due.add(resolution(one)));
    return due;
  }

  /** What was sent and has not been resolved, also if Alertmanager no longer lists it. */
  Stream<JsonNode> unresolved() {
    return episodes.stream().flatMap(one -> one.sent.values().stream());
  }

  /** Notes that the starter has answered these. */
  void delivered(List<Notification> notifications, Instant now) {
    for (Notification one : notifications) {
      Episode episode = one.episode();
      if (one.resolved()) {
        episodes.remove(episode);
      } else {
        episode.sent.clear();
        one.alerts().forEach(alert -> episode.sent.put(key(alert), alert));
        episode.sentAt = now;
        episodes.add(episode);
      }
    }
  }

  private List<List<JsonNode>> byAlert(List<JsonNode> listed) {
    return replicaLabels.group(
        listed,
        alert ->
            alert
                .path("labels")
                .propertyStream()
                .collect(Collectors.toMap(Map.Entry::getKey, label -> label.getValue().asText())));
  }

  /** A heartbeat is wanted even if its route to responders is muted. */
  private boolean isWanted(JsonNode alert, Set<String> muted) {
    if (!alert.at("/status/state").asText().equals("active")) {
      return false;
    }
    return isHeartbeat(alert)
        || (!NO_FAILURES.contains(alert.at("/labels/alertname").asText())
            && !muted.contains(alert.path("fingerprint").asText()));
  }

  private boolean isDue(JsonNode alert, Episode episode, Instant now) {
    return !episode.sent.containsKey(key(alert))
        || !now.isBefore(episode.sentAt.plus(isHeartbeat(alert) ? HEARTBEAT : REPEAT));
  }

  private boolean isHeartbeat(JsonNode alert) {
    return heartbeat.equals(Optional.of(alert.at("/labels/alertname").asText()));
  }

  /** A replica that has left is still sent, because the run may be its own. */
  private static Notification notification(Episode episode, List<JsonNode> replicas) {
    Map<String, ObjectNode> all = new LinkedHashMap<>();
    Stream.concat(
            episode.sent.values().stream().limit(MOST_KEPT),
            replicas.stream().map(PolledAlerts::firing))
        .forEach(one -> all.put(key(one), one));
    return new Notification(episode, List.copyOf(all.values()), false);
  }

  private static Notification resolution(Episode episode) {
    return new Notification(
        episode,
        episode.sent.values().stream()
            .map(one ->
                one.deepCopy().put("status", "resolved").put("endsAt", episode.ends.toString()))
            .toList(),
        true);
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
