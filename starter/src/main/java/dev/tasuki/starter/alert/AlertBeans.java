package dev.tasuki.starter.alert;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.starter.alert.heartbeat.AlertHeartbeats;
import dev.tasuki.starter.alert.sender.Integrations;
import dev.tasuki.starter.alert.source.AlertSources;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.breaker.Breakers;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.run.LostRuns;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.ResolvedAlerts;
import dev.tasuki.starter.run.RunEndings;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;
import java.time.Clock;

/** The parts that take alerts, put together. */
@Factory
final class AlertBeans {
  @Singleton
  @Bean(preDestroy = "close")
  RecentAlerts recent(PayloadStores payloads, Clock clock) {
    RecentAlerts recent = new RecentAlerts(payloads.store(), clock);
    recent.begin();
    return recent;
  }

  @Singleton
  Alerts alerts(
      TasukiConfiguration configuration,
      Runbooks runbooks,
      Runs runs,
      TemporalRuns temporal,
      LostRuns lost,
      Memories memories,
      Breakers breakers,
      Clock clock) {
    return new Alerts(
        new WantedRuns(configuration, runbooks),
        runs,
        new ExistingRuns(runs, lost, new RunEndings(temporal, clock), memories, clock),
        new ResolvedAlerts(temporal, clock),
        breakers);
  }

  /** From the beginning: the first alert has to be an increase of its count. */
  @Context
  AlertEndpoint endpoint(
      TasukiConfiguration configuration,
      Secrets secrets,
      Alerts alerts,
      AlertHeartbeats heartbeats,
      RecentAlerts recent,
      Memories memories,
      Audit audit,
      MeterRegistry meters) {
    AlertCounts counts = new AlertCounts(() -> configuration.alerts().keySet(), meters);
    configuration.live().onChange(_ -> counts.register());
    return new AlertEndpoint(
        new AlertSources(Outbound.of(configuration.outbound(), secrets)),
        new Integrations(configuration::alerts, secrets),
        alerts,
        heartbeats,
        name -> new AlertOutcomes(counts.known(name), counts, recent, audit, memories),
        audit);
  }
}
