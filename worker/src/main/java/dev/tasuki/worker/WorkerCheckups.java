package dev.tasuki.worker;

import dev.tasuki.activities.kubernetes.access.ClusterCheckup;
import dev.tasuki.activities.kubernetes.access.ClusterCredentials;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.configuration.FileState;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WorkerSettings;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Pools;
import dev.tasuki.journal.store.JournalCheckup;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.CheckupRounds;
import dev.tasuki.protocol.doctor.Checkups;
import dev.tasuki.protocol.doctor.ConfigurationHealth;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.protocol.doctor.ExpiryCheckup;
import dev.tasuki.protocol.doctor.PluginsCheckup;
import dev.tasuki.protocol.doctor.ProtectionsCheckup;
import dev.tasuki.protocol.doctor.outbound.Ways;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.worker.doctor.StandbyParts;
import dev.tasuki.worker.pause.SwitchWatch;
import dev.tasuki.worker.relay.AlertmanagerRelay;
import dev.tasuki.workflows.failover.SideHeartbeats;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.namespace.AttributesCheckup;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.namespace.connection.TemporalCredentials;
import dev.tasuki.workflows.namespace.sharing.SharingWatch;
import io.micronaut.context.annotation.Context;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically checks the worker's dependencies other than Temporal. Some are essential; the others
 * affect only the runs that use them.
 */
@Context
final class WorkerCheckups {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerCheckups.class);
  private static final Duration LONGEST = Duration.ofSeconds(20);
  private static final Duration OFTEN = Duration.ofSeconds(5);
  private static final Duration SELDOM = Duration.ofMinutes(1);

  private final CheckupRounds needed;
  private final CheckupRounds outbound;
  private final CheckupRounds missed;
  private final CheckupRounds ofStandby;
  private final SharingWatch sharing;
  private final ConfigurationHealth file;
  private final SwitchWatch switches;
  private final AlertmanagerRelay relay;
  private final List<ExpiryCheckup> expiries = new ArrayList<>();

  WorkerCheckups(
      TasukiConfiguration configuration,
      PayloadStores payloads,
      WorkflowServiceStubs temporal,
      Journal journal,
      ConfiguredClusters clusters,
      SharingWatch sharing,
      SwitchWatch switches,
      HistoryProtection protection,
      Secrets secrets,
      AlertmanagerRelay relay,
      StandbyParts standby,
      WorkflowClient client,
      PluginsCheckup plugins) {
    this.relay = relay;
    this.sharing = sharing;
    this.file = new ConfigurationHealth(configuration.live());
    this.switches = switches;
    Checkups checkups = new Checkups(LONGEST, Locale.ENGLISH);
    ExpiryCheckup ofTemporal =
        TemporalCredentials.checkup(
            configuration.temporal(), secrets, InstantSource.system(), Locale.ENGLISH);
    this.needed =
        new CheckupRounds(
            checkups,
            Stream.concat(
                    payloads.checkups(Locale.ENGLISH).stream(),
                    Stream.of(
                        JournalCheckup.of(journal),
                        protection.checkup(),
                        new ProtectionsCheckup(configuration, Locale.ENGLISH),
                        ofTemporal,
                        plugins))
                .toList(),
            WorkerCheckups::warn);
    Ways ways =
        new Ways(configuration, Outbound.of(configuration.outbound(), secrets), Locale.ENGLISH);
    List<Checkup> others = new ArrayList<>();
    others.add(
        new AttributesCheckup(new Namespace(temporal, configuration.temporal()), Locale.ENGLISH));
    configuration.clusters().values().stream()
        .filter(cluster -> served(configuration.worker(), cluster))
        .forEach(cluster ->
            others.add(
                ways.shown(
                    ClusterCheckup.brief(cluster, clusters, Locale.ENGLISH),
                    () -> clusters.way(cluster.name()))));
    configuration.clusters().values().stream()
        .filter(cluster -> served(configuration.worker(), cluster))
        .forEach(cluster ->
            expiries.add(
                ClusterCredentials.checkup(cluster, InstantSource.system(), Locale.ENGLISH)));
    others.addAll(expiries);
    expiries.add(ofTemporal);
    this.outbound = new CheckupRounds(checkups, ways.settings(), WorkerCheckups::warn);
    this.ofStandby =
        new CheckupRounds(
            checkups, standby.ofWorker(client, payloads).stream().toList(), WorkerCheckups::warn);
    this.missed = new CheckupRounds(checkups, others, WorkerCheckups::warn);
  }

  private static boolean served(WorkerSettings worker, ClusterSettings cluster) {
    return worker.pools().contains(cluster.pool().orElse(Pools.DEFAULT));
  }

  private static void warn(Diagnosis outage) {
    LOG.warn("{}", outage.line());
  }

  @PostConstruct
  void begin() {
    needed.look();
    needed.begin(OFTEN);
    outbound.beginNow(SELDOM);
    missed.begin(SELDOM);
    ofStandby.beginNow(SideHeartbeats.EVERY);
  }

  double earliestExpiry() {
    return ExpiryCheckup.earliest(expiries);
  }

  FileState file() {
    return file.live().state();
  }

  /** What keeps the worker from working. */
  Stream<Diagnosis> broken() {
    return wrong(Condition.BROKEN);
  }

  /** What some runs will miss. */
  Stream<Diagnosis> degraded() {
    return Stream.concat(wrong(Condition.DEGRADED), watched().stream());
  }

  /** The problems that are monitored continuously and need no periodic check. */
  private List<Diagnosis> watched() {
    return Stream.of(
            file.problems(),
            sharing.differences(),
            switches.warning().stream().toList(),
            relay.problems())
        .flatMap(List::stream)
        .toList();
  }

  private Stream<Diagnosis> wrong(Condition condition) {
    return Stream.of(needed, outbound, missed, ofStandby)
        .flatMap(rounds -> rounds.wrong().stream())
        .filter(one -> one.condition() == condition);
  }

  @PreDestroy
  void end() {
    needed.close();
    outbound.close();
    missed.close();
    ofStandby.close();
  }
}
