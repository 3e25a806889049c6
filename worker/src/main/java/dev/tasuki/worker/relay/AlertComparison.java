package dev.tasuki.worker.relay;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.systems.monitoring.PolledAlertmanager;
import dev.tasuki.activities.systems.service.ServiceAnswers;
import dev.tasuki.protocol.doctor.ListedAlerts;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares what an Alertmanager lists with what any worker has seen there before. Not thread-safe.
 */
public final class AlertComparison {
  private static final Logger LOG = LoggerFactory.getLogger(AlertComparison.class);

  private final SharedStore store;
  private final String integration;
  private final PolledAlertmanager alertmanager;
  private boolean failing;

  public AlertComparison(SharedStore store, String integration, PolledAlertmanager alertmanager) {
    this.store = store;
    this.integration = integration;
    this.alertmanager = alertmanager;
  }

  /**
   * Stores which alerts have ended. A failure is only logged, since it must not hold up new alerts.
   */
  public void compare(List<JsonNode> firing, Instant now) {
    try {
      // A payload store that is not mounted must stay missing.
      if (!store.present()) {
        return;
      }
      ListedAlerts before = stored();
      ListedAlerts after =
          before.after(
              alertmanager.address(),
              firing.stream().map(AlertComparison::episode).collect(Collectors.toSet()),
              () -> alertmanager.listsAll(now));
      if (!after.equals(before)) {
        after.write(store, integration);
      }
      failing = false;
    } catch (IOException | RuntimeException e) {
      if (!failing) {
        LOG.warn(
            "{}: alerts that ended during a restart stay in the list of failures: {}",
            integration,
            ServiceAnswers.reason(e).english());
      }
      failing = true;
    }
  }

  private ListedAlerts stored() throws IOException {
    try {
      return ListedAlerts.read(store, integration);
    } catch (JsonProcessingException damaged) {
      LOG.warn("{}: the stored list of its alerts is damaged, and is replaced", integration);
      return ListedAlerts.NONE;
    }
  }

  private static String episode(JsonNode alert) {
    return ListedAlerts.episode(
        Json.digestOfText(alert.path("fingerprint").asText()),
        OffsetDateTime.parse(alert.path("startsAt").asText()).toInstant());
  }
}
