package dev.tasuki.worker.relay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.alert.ReplicaLabels;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The alerts have the shape of Alertmanager's API, version 2. */
final class PolledAlertsTest {
  private static final Instant START = Instant.parse("2026-11-22T09:00:00Z");

  private PolledAlerts alerts = new PolledAlerts(Optional.empty(), ReplicaLabels.USUAL);
  private Set<String> muted = Set.of();

  /** As Prometheus renews it in that minute. */
  private static JsonNode alert(String name, String state, int minute) {
    return Json.read(
        """
        {"labels": {"alertname": "%1$s"}, "annotations": {}, "fingerprint": "of-%1$s", "receivers": [{"name": "people"}],
         "startsAt": "2026-11-22T17:59:00.123+09:00", "endsAt": "%3$s", "status": {"state": "%2$s"}}
        """
            .formatted(name, state, at(minute + 4)),
        JsonNode.class);
  }

  private static Instant at(int minute) {
    return START.plusSeconds(60L * minute);
  }

  private List<String> round(int minute, JsonNode... listed) {
    List<PolledAlerts.Notification> due = alerts.due(List.of(listed), muted, at(minute));
    alerts.delivered(due, at(minute));
    return due.stream()
        .flatMap(one -> one.alerts().stream())
        .map(one ->
            one.at("/labels/alertname").asText()
                + one.at("/labels/replica").asText()
                + " "
                + one.path("status").asText())
        .toList();
  }

  @Test
  void anAlertIsSentAtOnceAndThenEveryHour() {
    assertThat(round(0, alert("Down", "active", 0))).containsExactly("Down firing");
    assertThat(round(59, alert("Down", "active", 59))).isEmpty();
    assertThat(round(60, alert("Down", "active", 60))).containsExactly("Down firing");
  }

  @Test
  void whatTheStarterHasNotTakenIsDueAgain() {
    assertThat(alerts.due(List.of(alert("Down", "active", 0)), muted, START)).hasSize(1);
    assertThat(round(1, alert("Down", "active", 1))).containsExactly("Down firing");
  }

  @Test
  void anAlertIsResolvedAtItsOwnEndAndNotWhenAlertmanagerRestarts() {
    var _ = round(0, alert("Down", "active", 0));
    var _ = round(10, alert("Down", "active", 10));

    assertThat(round(11)).isEmpty();
    assertThat(round(14)).containsExactly("Down resolved");
    assertThat(round(15)).isEmpty();
  }

  @Test
  void aSilencedAlertIsNeitherSentNorResolved() {
    assertThat(round(0, alert("Down", "active", 0), alert("Muted", "suppressed", 0)))
        .containsExactly("Down firing");
    assertThat(round(90, alert("Down", "suppressed", 90), alert("Muted", "suppressed", 90)))
        .isEmpty();
  }

  @Test
  void theWatchdogIsSentOnlyAsAHeartbeat() {
    assertThat(round(0, alert("Watchdog", "active", 0), alert("InfoInhibitor", "active", 0)))
        .isEmpty();

    alerts = new PolledAlerts(Optional.of("Watchdog"), ReplicaLabels.USUAL);
    muted = Set.of("of-Watchdog");

    assertThat(round(0, alert("Watchdog", "active", 0))).hasSize(1);
    assertThat(round(1, alert("Watchdog", "active", 1))).hasSize(1);
  }

  @Test
  void aMutedAlertIsSentWhenItsIntervalEndsAndIsNotResolvedByTheNext() {
    muted = Set.of("of-Down");
    assertThat(round(0, alert("Down", "active", 0))).isEmpty();
    muted = Set.of();
    assertThat(round(1, alert("Down", "active", 1))).containsExactly("Down firing");
    muted = Set.of("of-Down");
    assertThat(round(90, alert("Down", "active", 90))).isEmpty();
  }

  private static ObjectNode replica(String name, int minute) {
    ObjectNode alert = (ObjectNode) alert("Down", "active", minute);
    alert.withObject("/labels").put("replica", name);
    return alert.put("fingerprint", name);
  }

  @Test
  void replicasAreSentTogetherAndResolveOnlyWithTheLast() {
    assertThat(round(0, replica("B", 0))).containsExactly("DownB firing");
    assertThat(round(1, replica("A", 1), replica("B", 1)))
        .containsExactly("DownB firing", "DownA firing");
    assertThat(round(30, replica("A", 30))).isEmpty();
    assertThat(round(61, replica("A", 61))).containsExactly("DownB firing", "DownA firing");
    assertThat(round(65)).containsExactly("DownB resolved", "DownA resolved");
  }

  @Test
  void afterAlertmanagerRestartsTheOtherReplicaMayComeBackFirst() {
    var _ = round(0, replica("A", 0), replica("B", 0));

    assertThat(round(1)).isEmpty();
    assertThat(round(2, replica("B", 2))).isEmpty();
  }

  @Test
  void anAlertThatFiresAgainIsNotAReplicaOfItsLastEpisode() {
    var _ = round(0, replica("A", 0), replica("B", 0));

    assertThat(round(2, replica("A", 2).put("startsAt", at(2).toString())))
        .containsExactly("DownA firing");
  }
}
