package dev.tasuki.starter;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.journal.store.SharedJournal;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.workflows.namespace.sharing.SharingCheckup;
import dev.tasuki.workflows.namespace.sharing.SharingWatch;
import dev.tasuki.workflows.oncall.OnCallFollower;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.inject.Singleton;
import java.util.Set;

/**
 * What a starter follows from its start: the ids in the journal, takeovers of shifts, and the other
 * processes.
 */
@Factory
final class SharedStateBeans {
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
  OnCallFollower onCall(TasukiConfiguration configuration, WorkflowClient client) {
    return new OnCallFollower(client, configuration.live(), configuration.keys().verifier())
        .begin();
  }

  @Context
  @Bean(preDestroy = "close")
  SharingWatch sharing(
      TasukiConfiguration configuration,
      Secrets secrets,
      PayloadStores payloads,
      WorkflowServiceStubs temporal) {
    return new SharingWatch(
        SharingCheckup.Member.STARTER,
        configuration.starter().managementPort(),
        configuration,
        secrets,
        SharedJournal.of(configuration, secrets),
        payloads.store(),
        temporal,
        Set::of);
  }
}
