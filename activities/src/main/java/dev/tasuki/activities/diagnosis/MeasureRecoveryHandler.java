package dev.tasuki.activities.diagnosis;

import dev.tasuki.activities.diagnosis.metrics.AlertRule;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.activities.diagnosis.metrics.PrometheusApi;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHandler;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.diagnosis.RecoveryCheck;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.runs.signed.AlertOrigin;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the alert's rule whether the harm is gone, and where that cannot say, a new snapshot. */
public record MeasureRecoveryHandler(
    KubernetesClients clients, MonitoringApis monitoring, InstantSource clock)
    implements ReadingHandler<MeasureRecovery.Input, MeasureRecovery.Output> {
  private static final Logger LOG = LoggerFactory.getLogger(MeasureRecoveryHandler.class);
  private static final Duration RECENT = Duration.ofHours(2);

  @Override
  public MeasureRecovery.Output read(MeasureRecovery.Input input, Attempt attempt) {
    Optional<MeasureRecovery.Output> byAlert = byAlert(input, attempt);
    if (byAlert.isPresent()) {
      return byAlert.get();
    }
    KubernetesClient client = clients.reading(attempt.call());
    Snapshot snapshot =
        new Gatherer(client, clock, MetricSources.configured(monitoring, attempt, client))
            .gather(new Diagnose.Input(input.namespace(), input.of(), RECENT));
    return RecoveryCheck.of(snapshot, input.since());
  }

  private Optional<MeasureRecovery.Output> byAlert(MeasureRecovery.Input input, Attempt attempt) {
    // The run of a schedule has an origin too, without an identity.
    Optional<AlertOrigin> alert = attempt.proven().alert().filter(one -> !one.identity().isEmpty());
    String name = alert.map(AlertOrigin::name).orElse(input.alert());
    Optional<PrometheusApi> prometheus =
        name.isEmpty() ? Optional.empty() : MetricSources.prometheus(monitoring, attempt);
    if (prometheus.isEmpty()) {
      return Optional.empty();
    }
    try {
      return new AlertRule(
              prometheus.get(),
              name,
              alert.map(AlertOrigin::since).orElse(input.since()),
              input.namespace(),
              input.of())
          .compare(input.since(), clock.instant());
    } catch (SystemFailure e) {
      // Not every server has rules to show. If it is away altogether, the snapshot says so.
      LOG.info("the rule of the alert could not be evaluated: {}", e.getMessage());
      return Optional.empty();
    }
  }
}
