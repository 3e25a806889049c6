package dev.tasuki.starter;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.run.ClosedRuns;
import dev.tasuki.starter.run.JournaledAttempts;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.TemporalTimeouts;
import dev.tasuki.starter.run.listing.SearchableNamespace;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.namespace.NamespaceAttributes;
import dev.tasuki.workflows.namespace.connection.TemporalConnection;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** The connection to Temporal: lazy, so that the starter starts without it. */
@Factory
final class TemporalBeans {
  private static final String DEADLINES = "tasuki-deadlines";

  private static final Duration DECISION = Duration.ofSeconds(10);

  @Singleton
  @Bean(preDestroy = "shutdownNow")
  WorkflowServiceStubs stubs(TasukiConfiguration configuration, Secrets secrets) {
    return WorkflowServiceStubs.newServiceStubs(
        TemporalTimeouts.STANDARD.applyTo(TemporalConnection.options(configuration, secrets)));
  }

  @Singleton
  HistoryProtection protection(
      TasukiConfiguration configuration, Secrets secrets, PayloadStores payloads, Audit audit) {
    return HistoryProtection.of(
        configuration,
        secrets,
        payloads.payloads(),
        (run, why) -> audit.refused("history", "temporal", run, why));
  }

  @Singleton
  WorkflowClient client(
      WorkflowServiceStubs stubs,
      TasukiConfiguration configuration,
      HistoryProtection protection,
      @Named(DEADLINES) ScheduledExecutorService deadlines) {
    return WorkflowClient.newInstance(
        stubs,
        TemporalTimeouts.STANDARD.applyTo(
            protection
                .clientOptions()
                .setNamespace(configuration.temporal().namespace())
                .setIdentity("tasuki-starter"),
            deadlines));
  }

  @Singleton
  TemporalRuns runs(
      WorkflowClient client,
      @Named(DEADLINES) ScheduledExecutorService deadlines,
      HistoryProtection protection,
      TasukiConfiguration configuration,
      Secrets secrets) {
    JournaledAttempts journal =
        new JournaledAttempts(
            configuration.journal().map(at -> () -> Journals.store(at.location(), secrets)));
    return new TemporalRuns(
        client,
        deadlines,
        DECISION,
        new ClosedRuns(client, journal, protection.workerInterceptors()));
  }

  @Singleton
  SearchableNamespace namespace(WorkflowServiceStubs stubs, TasukiConfiguration configuration) {
    return new SearchableNamespace(
        () -> NamespaceAttributes.ask(stubs, configuration.temporal().namespace()),
        System::nanoTime);
  }

  @Singleton
  @Named(DEADLINES)
  @Bean(preDestroy = "shutdownNow")
  ScheduledExecutorService deadlines() {
    return new ScheduledThreadPoolExecutor(
        1, Thread.ofPlatform().name(DEADLINES).daemon().factory());
  }
}
