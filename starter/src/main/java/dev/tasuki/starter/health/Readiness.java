package dev.tasuki.starter.health;

import dev.tasuki.configuration.TasukiConfiguration;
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
import dev.tasuki.starter.alert.heartbeat.AlertHeartbeats;
import dev.tasuki.starter.alert.heartbeat.AlertPolls;
import dev.tasuki.starter.file.SecretFileSweep;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.pause.SwitchesWatch;
import dev.tasuki.starter.run.restore.RestoreWatch;
import dev.tasuki.starter.slack.SocketWatch;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.namespace.AttributesCheckup;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.namespace.TemporalCheckup;
import dev.tasuki.workflows.namespace.sharing.SharingWatch;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ready is: the runbooks are loaded, Temporal has the namespace, and the payload store can be used.
 */
public final class Readiness implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);
  private static final long ANSWER_MILLIS = 2_000;
  private static final Duration LONGEST = Duration.ofSeconds(10);
  private static final Duration OFTEN = Duration.ofSeconds(5);
  private static final Duration SELDOM = Duration.ofMinutes(1);

  private final TasukiConfiguration configuration;
  private final Runbooks runbooks;
  private final WorkflowServiceStubs temporal;
  private final CheckupRounds store;
  private final CheckupRounds outbound;
  private final CheckupRounds seldom;
  private final SourceHealth source;
  private final SharingWatch sharing;
  private final ConfigurationHealth file;
  private final SwitchesWatch switches;
  private final SocketWatch socket;
  private final RestoreWatch restore;
  private final SecretFileSweep secretFiles;
  private final AlertHeartbeats heartbeats;
  private final AlertPolls polls;
  private final List<ExpiryCheckup> expiries;

  public Readiness(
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
      Ways ways,
      List<ExpiryCheckup> expiries) {
    this.source = new SourceHealth(runbooks, configuration);
    this.polls = polls;
    this.restore = restore;
    this.secretFiles = secretFiles;
    this.heartbeats = heartbeats;
    this.expiries = List.copyOf(expiries);
    this.sharing = sharing;
    this.file = new ConfigurationHealth(configuration.live());
    this.switches = switches;
    this.socket = socket;
    this.configuration = configuration;
    this.runbooks = runbooks;
    this.temporal = temporal;
    Checkups checkups = new Checkups(LONGEST, Locale.ENGLISH);
    this.store =
        new CheckupRounds(
            checkups,
            Stream.of(
                    payloads.checkups(Locale.ENGLISH),
                    List.of(
                        JournalCheckup.of(journal),
                        protection.checkup(),
                        new ProtectionsCheckup(configuration, Locale.ENGLISH),
                        PluginsCheckup.ofStarter(configuration, Locale.ENGLISH)),
                    expiries)
                .<Checkup>flatMap(List::stream)
                .toList(),
            Readiness::warn);
    this.outbound = new CheckupRounds(checkups, ways.settings(), Readiness::warn);
    this.seldom =
        new CheckupRounds(
            checkups,
            List.of(
                new AttributesCheckup(
                    new Namespace(temporal, configuration.temporal()), Locale.ENGLISH)),
            Readiness::warn);
    store.look();
    store.begin(OFTEN);
    outbound.beginNow(SELDOM);
    seldom.begin(SELDOM);
  }

  private static void warn(Diagnosis outage) {
    LOG.warn("{}", outage.line());
  }

  /** Whether it is ready, and by which bundle. */
  Health health() {
    List<String> missing = missing();
    return new Health(
        missing.isEmpty() ? "ready" : "not-ready",
        missing,
        runbooks.state().bundle(),
        source.bundleRefused(),
        source.branch(),
        Stream.of(
                wrong(Condition.DEGRADED),
                watched().stream(),
                runbooks.leftOut().stream(),
                source.faults(),
                runbooks.unlistedFixes().stream())
            .flatMap(Function.identity())
            .map(Diagnosis::line)
            .toList(),
        Optional.of(configuration.live().state()));
  }

  /** What is missing; empty when ready. */
  public List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (!runbooks.loaded()) {
      missing.add("the runbooks are not loaded yet");
    }
    Stream.concat(temporal().stream(), wrong(Condition.BROKEN))
        .map(Diagnosis::line)
        .forEach(missing::add);
    return missing;
  }

  /** The problems found by the last checks. Makes no remote calls. */
  Stream<Diagnosis> problems() {
    return Stream.of(store.wrong(), seldom.wrong(), outbound.wrong(), watched())
        .flatMap(List::stream);
  }

  /** The problems that are monitored continuously and need no periodic check. */
  private List<Diagnosis> watched() {
    return Stream.of(
            file.problems().stream(),
            source.problem().stream(),
            sharing.differences().stream(),
            switches.warning().stream(),
            socket.problem().stream(),
            restore.warning().stream(),
            secretFiles.warning().stream(),
            heartbeats.problems().stream(),
            polls.problems().stream())
        .flatMap(Function.identity())
        .toList();
  }

  double earliestExpiry() {
    return ExpiryCheckup.earliest(expiries);
  }

  private Stream<Diagnosis> wrong(Condition condition) {
    return Stream.of(store, outbound, seldom)
        .flatMap(rounds -> rounds.wrong().stream())
        .filter(one -> one.condition() == condition);
  }

  private Optional<Diagnosis> temporal() {
    try {
      var _ =
          temporal
              .blockingStub()
              .withDeadlineAfter(ANSWER_MILLIS, TimeUnit.MILLISECONDS)
              .describeNamespace(
                  DescribeNamespaceRequest.newBuilder()
                      .setNamespace(configuration.temporal().namespace())
                      .build());
      return Optional.empty();
    } catch (StatusRuntimeException e) {
      return Optional.of(
          TemporalCheckup.refused(configuration.temporal(), e.getStatus(), Locale.ENGLISH));
    }
  }

  @Override
  public void close() {
    store.close();
    outbound.close();
    seldom.close();
  }
}
