package dev.tasuki.worker.relay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Lists;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.systems.monitoring.PolledAlertmanager;
import dev.tasuki.activities.systems.service.ServiceConnector;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.AlertSettings.Poll;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.alert.ReplicaLabels;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.targets.Pools;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.PollReport;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.failover.SideWatch;
import io.micronaut.context.annotation.Context;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Reads the Alertmanager of each integration that has {@code poll}, and posts what is new. */
@Context
public final class AlertmanagerRelay {
  private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerRelay.class);
  private static final int IN_ONE_POST = 100;

  /** Without the tokens, so that their rotation does not forget which alerts were sent. */
  private record Source(
      String integration, Poll poll, Optional<String> heartbeat, ReplicaLabels replicas) {}

  private final TasukiConfiguration configuration;
  private final ConfiguredClusters clusters;
  private final Optional<SharedStore> store;
  private final AlertPosts posts;
  private final Outbound outbound;
  private final SideWatch side;
  private final RepeatedReads<Source> readers =
      new RepeatedReads<>(Reader::new, source -> source.poll().every());
  private final Map<Source, Text> problems = new ConcurrentHashMap<>();

  AlertmanagerRelay(
      TasukiConfiguration configuration,
      Secrets secrets,
      ConfiguredClusters clusters,
      PayloadStores payloads,
      SideWatch side) {
    this.side = side;
    this.configuration = configuration;
    this.clusters = clusters;
    this.store = payloads.store();
    this.outbound = Outbound.of(configuration.outbound(), secrets);
    this.posts = new AlertPosts(configuration, secrets);
  }

  @PostConstruct
  void begin() {
    configuration.live().onChange(_ -> follow());
    follow();
  }

  private synchronized void follow() {
    List<Source> wanted = new ArrayList<>();
    for (Integration integration : configuration.alerts().values()) {
      Optional<String> heartbeat =
          integration.settings().heartbeat().map(AlertSettings.Heartbeat::alert);
      integration
          .settings()
          .poll()
          .filter(this::isServedHere)
          .ifPresent(poll ->
              wanted.add(
                  new Source(
                      integration.name(),
                      poll,
                      heartbeat,
                      integration.settings().replicaLabels())));
    }
    readers.keepOnly(wanted);
  }

  private boolean isServedHere(Poll poll) {
    Optional<String> pool =
        Objects.requireNonNull(configuration.clusters().get(poll.cluster())).pool();
    return configuration.worker().pools().contains(pool.orElse(Pools.DEFAULT));
  }

  /** For health; it asks nobody. */
  public List<Diagnosis> problems() {
    problems.keySet().removeIf(source -> !readers.isWanted(source));
    return problems.entrySet().stream()
        .map(one -> PollReport.diagnosis(one.getKey().integration(), one.getValue()))
        .toList();
  }

  @PreDestroy
  void end() {
    readers.close();
  }

  private final class Reader implements Runnable {
    private final Source source;
    private final Poll poll;
    private final PolledAlerts alerts;
    private final PolledAlertmanager alertmanager;
    private final Optional<AlertComparison> comparison;
    private String said = "";
    private Instant written = Instant.EPOCH;

    Reader(Source source) {
      this.source = source;
      this.poll = source.poll();
      this.alerts = new PolledAlerts(source.heartbeat(), source.replicas());
      this.alertmanager =
          new PolledAlertmanager(
              poll,
              () ->
                  ServiceConnector.of(clusters.of(poll.cluster(), Identity.READ), System.getenv()),
              outbound);
      this.comparison =
          store.map(in -> new AlertComparison(in, source.integration(), alertmanager));
    }

    @Override
    public void run() {
      if (side.standingBy().isPresent()) {
        problems.remove(source);
        return;
      }
      Optional<Text> problem;
      try {
        problem = read();
      } catch (RunbookException e) {
        problem = Optional.of(e.text());
      } catch (RuntimeException e) {
        String why = ShortText.of(Masks.over(String.valueOf(e.getMessage())), 300);
        problem =
            Optional.of(Text.of("poll.unreadable", alertmanager.address(), poll.cluster(), why));
      }
      if (readers.isWanted(source)) {
        report(problem);
      }
    }

    /** Returns what health should warn of. */
    private Optional<Text> read() {
      PolledAlertmanager.Listing listing = alertmanager.read(Instant.now());
      Optional<Text> problem = post(listing);
      List<JsonNode> firing =
          Stream.concat(listing.alerts().stream(), alerts.unresolved()).toList();
      comparison.ifPresent(it -> it.compare(firing, Instant.now()));
      return problem;
    }

    private Optional<Text> post(PolledAlertmanager.Listing listing) {
      List<PolledAlerts.Notification> due =
          alerts.due(listing.alerts(), listing.muted(), Instant.now());
      for (List<PolledAlerts.Notification> some : Lists.partition(due, IN_ONE_POST)) {
        Integration integration = configuration.alerts().get(source.integration());
        List<ObjectNode> members = some.stream().flatMap(one -> one.alerts().stream()).toList();
        String body = Json.write(Map.of("version", "4", "alerts", members));
        if (integration == null
            || !AlertPosts.isFinal(
                posts.post(integration, poll.starter(), body, "alerts will be sent again"))) {
          return Optional.of(Text.of("poll.not-taken", poll.cluster()));
        }
        alerts.delivered(some, Instant.now());
      }
      return listing.warnings().stream().findFirst();
    }

    private void report(Optional<Text> problem) {
      problems.compute(source, (_, _) -> problem.orElse(null));
      String state =
          problem
              .map(Text::english)
              .orElseGet(() ->
                  "reads the Alertmanager %s of %s"
                      .formatted(alertmanager.address(), poll.cluster()));
      if (!state.equals(said)) {
        LOG.atLevel(problem.isPresent() ? Level.WARN : Level.INFO)
            .log(source.integration() + ": " + state);
        said = state;
        written = Instant.EPOCH;
      }
      Instant now = Instant.now();
      // A payload store that is not mounted must stay missing.
      if (now.isBefore(written.plus(PollReport.RENEWED))
          || store.filter(SharedStore::present).isEmpty()) {
        return;
      }
      try {
        new PollReport(now, problem).write(store.orElseThrow(), source.integration());
        written = now;
      } catch (IOException | RuntimeException e) {
        LOG.warn("{}: the starters cannot be told of it: {}", source.integration(), e.toString());
      }
    }
  }
}
