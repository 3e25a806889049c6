package dev.tasuki.worker.doctor;

import dev.tasuki.configuration.FailoverSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.failover.Witness;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.failover.SideHeartbeats;
import dev.tasuki.workflows.failover.SideWatch;
import dev.tasuki.workflows.failover.StandbyCheckup;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.namespace.sharing.SharingCheckup;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Builds what the section {@code failover} of tasuki.yml names, for a worker and for doctor. */
public final class StandbyParts implements AutoCloseable {
  private final TasukiConfiguration configuration;
  private final Secrets secrets;
  private final PayloadStores store;

  public StandbyParts(TasukiConfiguration configuration, Secrets secrets) {
    this.configuration = configuration;
    this.secrets = secrets;
    this.store = PayloadStores.ofWitness(configuration, secrets);
  }

  public SideWatch side(WorkflowServiceStubs temporal, Journal journal) {
    return SideWatch.of(configuration, temporal, store.store(), journal);
  }

  /** The round of a running worker, which also reports. Empty if there is no standby. */
  public Optional<Checkup> ofWorker(WorkflowClient client, PayloadStores payloads) {
    return configuration
        .failover()
        .map(side -> checkup(side, client, payloads, true, Locale.ENGLISH));
  }

  /** The same for doctor, which writes nothing. */
  public Optional<Checkup> ofDoctor(
      WorkflowServiceStubs temporal, PayloadStores payloads, Locale language) {
    return configuration
        .failover()
        .map(side ->
            new Checkup() {
              @Override
              public String part() {
                return FailoverSettings.KEY;
              }

              // The keys are resolved only now, so that a missing one is reported.
              @Override
              public List<Diagnosis> look() {
                WorkflowClientOptions options =
                    HistoryProtection.of(configuration, secrets, payloads.payloads(), (_, _) -> {})
                        .clientOptions()
                        .setNamespace(configuration.temporal().namespace())
                        .build();
                WorkflowClient client = WorkflowClient.newInstance(temporal, options);
                return checkup(side, client, payloads, false, language).look();
              }
            });
  }

  private Checkup checkup(
      FailoverSettings side,
      WorkflowClient client,
      PayloadStores payloads,
      boolean reports,
      Locale language) {
    return new StandbyCheckup(
        side.cluster(),
        new Namespace(client.getWorkflowServiceStubs(), configuration.temporal()),
        new SideHeartbeats(client, payloads.store()),
        witness(),
        posted -> SharingCheckup.ofStandby(configuration, secrets, posted, language),
        this::problemOfOtherJournal,
        reports,
        InstantSource.system(),
        language);
  }

  private Optional<Witness> witness() {
    return store.store().map(it -> new Witness(it, configuration.temporal().namespace()));
  }

  private Optional<Text> problemOfOtherJournal() {
    Optional<JournalStore> other = Journals.otherStore(configuration, secrets);
    if (other.isEmpty()) {
      return Optional.empty();
    }
    try (JournalStore journal = other.get()) {
      return journal.lastSegment() == 0
          ? Optional.of(Text.of("failover.journal-empty"))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.of(Text.of("journal.unread", e));
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
