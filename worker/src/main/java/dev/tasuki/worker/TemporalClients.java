package dev.tasuki.worker;

import com.uber.m3.tally.RootScopeBuilder;
import com.uber.m3.tally.Scope;
import dev.tasuki.activities.workflow.TeamNamespaces;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.namespace.connection.TemporalConnection;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.temporal.client.WorkflowClient;
import io.temporal.common.reporter.MicrometerClientStatsReporter;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.inject.Singleton;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connections to Temporal. Nothing connects before it is used. */
@Factory
final class TemporalClients {
  private static final Logger LOG = LoggerFactory.getLogger(TemporalClients.class);
  private static final long REPORT_SECONDS = 10;

  /** Only some calls have this tag, and Prometheus wants the same tags on all of one name. */
  @Singleton
  MeterFilter withoutUpdateNames() {
    return MeterFilter.ignoreTags("update_name");
  }

  /** Is never closed: closing it would close Micronaut's registry with it. */
  @Singleton
  Scope scope(MeterRegistry registry) {
    return new RootScopeBuilder()
        .reporter(new MicrometerClientStatsReporter(registry))
        .reportEvery(com.uber.m3.util.Duration.ofSeconds(REPORT_SECONDS));
  }

  @Singleton
  @Bean(preDestroy = "shutdownNow")
  WorkflowServiceStubs stubs(
      TasukiConfiguration configuration, Secrets secrets, Scope scope, RecentCalls calls) {
    return WorkflowServiceStubs.newServiceStubs(
        TemporalConnection.options(configuration, secrets)
            .setMetricsScope(scope)
            .addGrpcClientInterceptor(calls)
            .build());
  }

  @Singleton
  @Bean(preDestroy = "close")
  TeamNamespaces teamNamespaces(TasukiConfiguration configuration, Secrets secrets) {
    Outbound outbound = Outbound.of(configuration.outbound(), secrets);
    return new TeamNamespaces(
        configuration.temporal(), place -> TemporalConnection.open(place, secrets, outbound));
  }

  /** The same refusal is journalled once a minute, so that nobody floods the journal by it. */
  @Singleton
  HistoryProtection protection(
      TasukiConfiguration configuration, Secrets secrets, PayloadStores payloads, Journal journal) {
    return HistoryProtection.of(
        configuration,
        secrets,
        payloads.payloads(),
        (run, why) -> {
          LOG.warn(
              "{}: {} (run \"{}\")", why.error().id(), why.getMessage(), JournalEntry.line(run));
          SignedEntries.refused(journal, run, why);
        });
  }

  @Singleton
  WorkflowClient client(
      WorkflowServiceStubs stubs, TasukiConfiguration configuration, HistoryProtection protection) {
    return WorkflowClient.newInstance(
        stubs,
        protection.clientOptions().setNamespace(configuration.temporal().namespace()).build());
  }

  @Singleton
  RecentCalls recentCalls() {
    return new RecentCalls(System::nanoTime);
  }
}
