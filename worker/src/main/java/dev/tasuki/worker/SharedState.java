package dev.tasuki.worker;

import dev.tasuki.activities.plugin.LoadedPlugins;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.journal.store.SharedJournal;
import dev.tasuki.protocol.doctor.PluginsCheckup;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.worker.doctor.StandbyParts;
import dev.tasuki.workflows.failover.SideWatch;
import dev.tasuki.workflows.namespace.sharing.SharingCheckup;
import dev.tasuki.workflows.namespace.sharing.SharingWatch;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.inject.Singleton;
import java.util.Locale;

/** What a worker follows from its start: the ids in the journal, and the other processes. */
@Factory
final class SharedState {
  @Singleton
  @Bean(preDestroy = "close")
  PayloadStores payloads(TasukiConfiguration configuration, Secrets secrets) {
    return PayloadStores.of(configuration, secrets);
  }

  @Context
  @Bean(preDestroy = "close")
  UsedIds usedIds(TasukiConfiguration configuration, Secrets secrets) {
    return Journals.usedIds(configuration, secrets);
  }

  @Context
  @Bean(preDestroy = "close")
  SharingWatch sharing(
      TasukiConfiguration configuration,
      Secrets secrets,
      PayloadStores payloads,
      WorkflowServiceStubs temporal,
      PluginsCheckup plugins) {
    return new SharingWatch(
        SharingCheckup.Member.WORKER,
        configuration.worker().managementPort(),
        configuration,
        secrets,
        SharedJournal.of(configuration, secrets),
        payloads.store(),
        temporal,
        plugins::failing);
  }

  @Singleton
  @Bean(preDestroy = "close")
  StandbyParts standby(TasukiConfiguration configuration, Secrets secrets) {
    return new StandbyParts(configuration, secrets);
  }

  @Singleton
  SideWatch side(StandbyParts standby, WorkflowServiceStubs temporal, Journal journal) {
    return standby.side(temporal, journal);
  }

  @Singleton
  PluginsCheckup pluginsCheckup(
      TasukiConfiguration configuration, Secrets secrets, LoadedPlugins plugins) {
    return PluginsCheckup.ofWorker(configuration, secrets, plugins::failures, Locale.ENGLISH);
  }
}
