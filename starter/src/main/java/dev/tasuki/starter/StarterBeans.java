package dev.tasuki.starter;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.JournalledSwitches;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.ExpiryCheckup;
import dev.tasuki.protocol.doctor.outbound.Ways;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runs.pause.SwitchboardCopies;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.starter.alert.heartbeat.AlertHeartbeats;
import dev.tasuki.starter.alert.heartbeat.AlertPolls;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.breaker.Breakers;
import dev.tasuki.starter.breaker.TemporalBreakers;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.file.FileUploads;
import dev.tasuki.starter.file.SecretFileSweep;
import dev.tasuki.starter.health.OverviewGauges;
import dev.tasuki.starter.health.Readiness;
import dev.tasuki.starter.health.SourceHealth;
import dev.tasuki.starter.identity.Identities;
import dev.tasuki.starter.identity.OidcLogins;
import dev.tasuki.starter.library.BranchNotices;
import dev.tasuki.starter.library.LeftOutFiles;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.pause.Freezing;
import dev.tasuki.starter.pause.SwitchesWatch;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.pause.TemporalSwitches;
import dev.tasuki.starter.plan.PlannedGates;
import dev.tasuki.starter.ring.WorkerUnits;
import dev.tasuki.starter.run.Absences;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.LostRuns;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.RunLauncher;
import dev.tasuki.starter.run.RunLinks;
import dev.tasuki.starter.run.RunOccasions;
import dev.tasuki.starter.run.RunPages;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.StartRequests;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.Overviews;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.starter.run.listing.SearchableNamespace;
import dev.tasuki.starter.run.restore.RestoreWatch;
import dev.tasuki.starter.slack.SocketWatch;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.namespace.connection.TemporalCredentials;
import dev.tasuki.workflows.namespace.sharing.SharingWatch;
import dev.tasuki.workflows.pause.recovery.SwitchesRecovery;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.json.JsonMapper;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Locale;

/** The parts of the starter, put together. */
@Factory
final class StarterBeans {
  @Singleton
  JsonMapper json() {
    return new WireJson(Json.mapper());
  }

  @Singleton
  Audit audit(Clock clock, MeterRegistry meters, Journal journal) {
    return new Audit(clock, meters, journal);
  }

  @Singleton
  Allowances allowances(TasukiConfiguration configuration) {
    return Allowances.of(configuration);
  }

  @Singleton
  OidcLogins logins(
      TasukiConfiguration configuration, Signer signer, Secrets secrets, Clock clock) {
    return new OidcLogins(
        configuration, signer, Outbound.of(configuration.outbound(), secrets), clock);
  }

  @Singleton
  Identities identities(TasukiConfiguration configuration, OidcLogins logins, Clock clock) {
    return new Identities(configuration, logins, clock);
  }

  @Singleton
  ConfiguredTargets targets(
      TasukiConfiguration configuration, WorkflowClient client, Signer signer, Clock clock) {
    return new ConfiguredTargets(configuration, new WorkerUnits(client, signer, clock));
  }

  @Singleton
  RunIndex index(TemporalRuns temporal, SearchableNamespace namespace, Clock clock) {
    return new RunIndex(temporal, namespace, clock);
  }

  @Singleton
  RunLauncher launcher(
      TasukiConfiguration configuration,
      TemporalRuns temporal,
      SearchableNamespace namespace,
      LostRuns lost,
      FileUploads uploads,
      Signer signer,
      Clock clock) {
    boolean announce = configuration.slack().isPresent() || configuration.systems().hasWebhooks();
    return new RunLauncher(
        temporal,
        namespace,
        new StartRules(configuration),
        lost,
        uploads,
        new RunLinks(configuration),
        signer,
        clock,
        announce,
        configuration.language());
  }

  @Singleton
  RunPages pages(
      RunLauncher launcher,
      ConfiguredTargets targets,
      RunIndex index,
      RestoreWatch restore,
      RunOccasions occasions,
      Allowances allowances,
      Audit audit) {
    RunViewers viewers = new RunViewers(launcher.temporal(), targets, allowances, audit);
    return new RunPages(
        launcher.temporal(), viewers, index, restore, launcher.links(), occasions, allowances);
  }

  @Singleton
  Runs runs(
      TasukiConfiguration configuration,
      Runbooks runbooks,
      ConfiguredTargets targets,
      RunLauncher launcher,
      RunPages pages,
      Journal journal,
      Audit audit) {
    StartRequests requests =
        new StartRequests(runbooks, targets, pages.occasions(), pages.allowances());
    return new Runs(
        requests,
        new PlannedGates(configuration, targets),
        launcher,
        pages,
        pages.index(),
        journal,
        audit);
  }

  @Singleton
  Decisions decisions(
      TemporalRuns temporal,
      RunOccasions occasions,
      Absences absences,
      RestoreWatch restore,
      Signer signer,
      Allowances allowances,
      Audit audit,
      Clock clock,
      TasukiConfiguration configuration) {
    return new Decisions(
        temporal,
        occasions,
        absences,
        restore,
        signer,
        allowances,
        audit,
        clock,
        configuration::catalogue);
  }

  @Singleton
  RunLocks locks(
      TemporalRuns temporal, Signer signer, Allowances allowances, Audit audit, Clock clock) {
    return new RunLocks(temporal, signer, allowances, audit, clock);
  }

  @Singleton
  TemporalSwitches switches(
      TasukiConfiguration configuration,
      PayloadStores payloads,
      Secrets secrets,
      Journal journal,
      WorkflowClient client,
      Clock clock) {
    SwitchboardCopies copies = JournalledSwitches.of(configuration, secrets, journal, clock);
    return new TemporalSwitches(
        new SwitchesRecovery(client, configuration, copies, payloads.store(), clock));
  }

  @Singleton
  Freezing freezing(
      TasukiConfiguration configuration,
      TemporalSwitches switches,
      TemporalRuns temporal,
      ConfiguredTargets targets,
      Signer signer,
      Allowances allowances,
      Audit audit,
      Clock clock) {
    return new Freezing(
        configuration, switches, temporal, targets, signer, allowances, audit, clock);
  }

  @Singleton
  Switching switching(
      TemporalSwitches switches,
      Freezing freezing,
      TemporalRuns temporal,
      RunIndex index,
      ConfiguredTargets targets,
      Signer signer,
      Allowances allowances,
      Audit audit,
      Clock clock) {
    return new Switching(
        switches, freezing, temporal, index, targets, signer, allowances, audit, clock);
  }

  @Singleton
  Memories memories(
      TasukiConfiguration configuration, WorkflowClient client, TemporalRuns temporal) {
    return new Memories(client, temporal, configuration.slack().isPresent(), System::nanoTime);
  }

  /** From the beginning: nobody asks for a runbook that they do not know to be missing. */
  @Context
  @Bean(preDestroy = "close")
  LeftOutFiles leftOutFiles(
      Runbooks runbooks, Memories memories, TasukiConfiguration configuration, Clock clock) {
    BranchNotices notices = new BranchNotices(configuration, memories::tell, clock);
    LeftOutFiles files = new LeftOutFiles(runbooks, memories, notices::tell);
    files.begin();
    return files;
  }

  @Singleton
  Breakers breakers(
      TasukiConfiguration configuration,
      WorkflowClient client,
      TemporalRuns temporal,
      ConfiguredTargets targets,
      Signer signer,
      Allowances allowances,
      Audit audit,
      Clock clock) {
    return new Breakers(
        new TemporalBreakers(client, temporal),
        temporal,
        targets,
        configuration.storms(),
        configuration.slack().isPresent(),
        signer,
        allowances,
        audit,
        clock,
        System::nanoTime);
  }

  /** An alert on the first tells that a new bundle lies there and is not in force. */
  @Singleton
  MeterBinder bundleMeters(Runbooks runbooks, TasukiConfiguration configuration) {
    return new SourceHealth(runbooks, configuration);
  }

  @Context
  @Bean(preDestroy = "close")
  OverviewGauges overview(
      RunIndex index,
      RunLocks locks,
      ConfiguredTargets targets,
      Clock clock,
      MeterRegistry meters) {
    OverviewGauges gauges =
        new OverviewGauges(new Overviews(index, locks, targets)::look, clock, meters);
    gauges.begin();
    return gauges;
  }

  /** At once: its first answer is to be right. */
  @Context
  @Bean(preDestroy = "close")
  Readiness readiness(
      TasukiConfiguration configuration,
      PayloadStores payloads,
      Runbooks runbooks,
      WorkflowServiceStubs temporal,
      Journal journal,
      SharingWatch sharing,
      SwitchesWatch switches,
      SocketWatch socket,
      HistoryProtection protection,
      RestoreWatch restore,
      SecretFileSweep secretFiles,
      AlertHeartbeats heartbeats,
      AlertPolls polls,
      Secrets secrets,
      Clock clock) {
    return new Readiness(
        configuration,
        payloads,
        runbooks,
        temporal,
        journal,
        sharing,
        switches,
        socket,
        protection,
        restore,
        secretFiles,
        heartbeats,
        polls,
        new Ways(configuration, Outbound.of(configuration.outbound(), secrets), Locale.ENGLISH),
        List.of(
            TemporalCredentials.checkup(configuration.temporal(), secrets, clock, Locale.ENGLISH),
            ExpiryCheckup.ofTokens(configuration, clock, Locale.ENGLISH)));
  }
}
