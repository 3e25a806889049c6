package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;

/**
 * How Prometheus and Alertmanager are asked, also as Thanos, Mimir and Amazon's managed service.
 *
 * @param signing for a system that names an AWS account
 */
public record MonitoringApis(
    Systems systems,
    Function<NamedSystem, SystemRequest.Signing> signing,
    PolledAlertmanagers polled) {
  public static final MonitoringApis NONE =
      new MonitoringApis(Systems.NONE, _ -> (_, _, _, _) -> Map.of());

  /** Of the declared systems alone. */
  public MonitoringApis(Systems systems, Function<NamedSystem, SystemRequest.Signing> signing) {
    this(systems, signing, PolledAlertmanagers.NONE);
  }

  /** With the system's tenant and signature. */
  public SystemRequest request(SystemClient client, String method, String path, Object... values) {
    NamedSystem system = client.system();
    SystemRequest request = client.request(method, path, values);
    system
        .setting("tenant")
        .ifPresent(tenant -> request.header(system.required("tenant-header"), tenant));
    return system.has("account") ? request.signedBy(signing.apply(system)) : request;
  }

  /** Datadog's answer to a query over the time until now. */
  public static SystemAnswer datadog(SystemClient client, String query, Duration range) {
    long now = Instant.now().getEpochSecond();
    return client
        .request("GET", "/api/v1/query")
        .header("DD-API-KEY", client.secret("api-key"))
        .header("DD-APPLICATION-KEY", client.secret("application-key"))
        .query("from", now - range.toSeconds())
        .query("to", now)
        .query("query", query)
        .read();
  }

  AlertmanagerApi alertmanager(String name, Attempt attempt) {
    return new AlertmanagerApi(this, systems.choose(name, attempt, SystemKind.ALERTMANAGER));
  }

  /** A declared system comes before the Alertmanager that an integration polls. */
  AlertmanagerReads alertmanagerToRead(String name, Attempt attempt) {
    if (!name.isEmpty() || declaresAlertmanager(attempt)) {
      return alertmanager(name, attempt);
    }
    return polled.of(attempt).orElseGet(() -> alertmanager(name, attempt));
  }

  boolean declaresAlertmanager(Attempt attempt) {
    return !systems
        .configured()
        .serving(attempt.call().target(), SystemKind.ALERTMANAGER)
        .isEmpty();
  }
}
