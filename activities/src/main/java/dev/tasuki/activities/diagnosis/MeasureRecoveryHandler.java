package dev.tasuki.activities.diagnosis;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.diagnosis.metrics.AlertRule;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.activities.diagnosis.metrics.PrometheusApi;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.diagnosis.RecoveryCheck;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Asks the alert's rule whether the harm is gone, and where that cannot say, a new snapshot. */
public record MeasureRecoveryHandler(
    KubernetesClients clients, MonitoringApis monitoring, InstantSource clock)
    implements ReadingHandler<MeasureRecovery.Input, MeasureRecovery.Output> {
  private static final Duration RECENT = Duration.ofHours(2);

  @Override
  public MeasureRecovery.Output read(MeasureRecovery.Input input, Attempt attempt) {
    Supplier<Snapshot> snapshot = Suppliers.memoize(() -> gather(input, attempt));
    try {
      return rule(input, attempt)
          .flatMap(rule -> byAlert(rule, input, snapshot))
          .orElseGet(() -> RecoveryCheck.of(snapshot.get(), input.since()));
    } catch (SystemFailure e) {
      // Not every server shows its rules, so the other measures still count.
      String reason = OutsideText.line(e.how().message(), 300);
      return withNote(
          RecoveryCheck.of(snapshot.get(), input.since()),
          e.is(RunbookError.TARGET_DENIED)
              ? Text.of("recovery.rule-denied", reason)
              : Text.of("recovery.rule-unread", reason));
    }
  }

  /** The cluster is read only if the object's own name gives no verdict. */
  private Optional<MeasureRecovery.Output> byAlert(
      AlertRule rule, MeasureRecovery.Input input, Supplier<Snapshot> snapshot) {
    Optional<MeasureRecovery.Output> byName = rule.compare(input.since(), clock.instant());
    if (byName.isPresent()) {
      return byName;
    }
    List<String> aliases = RecoveryCheck.aliases(snapshot.get());
    return aliases.isEmpty()
        ? Optional.empty()
        : rule.withAliases(aliases).compare(input.since(), clock.instant());
  }

  private Snapshot gather(MeasureRecovery.Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    return new Gatherer(
            client,
            new ApplicationSearch(clients, attempt.call().target().name()),
            clock,
            MetricSources.configured(monitoring, attempt, client))
        .gather(new Diagnose.Input(input.namespace(), input.of(), RECENT));
  }

  private Optional<AlertRule> rule(MeasureRecovery.Input input, Attempt attempt) {
    // The run of a schedule has an origin too, without an identity.
    Optional<AlertOrigin> alert = attempt.proven().alert().filter(one -> !one.identity().isEmpty());
    String name = alert.map(AlertOrigin::name).orElse(input.alert());
    Optional<PrometheusApi> prometheus =
        name.isEmpty() ? Optional.empty() : MetricSources.prometheus(monitoring, attempt);
    Instant fired = alert.map(AlertOrigin::since).orElse(input.since());
    return prometheus.map(api -> new AlertRule(api, name, fired, input.namespace(), input.of()));
  }

  private static MeasureRecovery.Output withNote(MeasureRecovery.Output result, Text note) {
    return new MeasureRecovery.Output(
        result.gone(),
        result.remains(),
        result.by(),
        result.before(),
        result.after(),
        Text.join(" ", result.summary(), note),
        result.series());
  }
}
