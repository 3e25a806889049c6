package dev.tasuki.worker.relay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Lists;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.systems.monitoring.AlertmanagerInCluster;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WorkerSettings;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.AlertSettings.Poll;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.PollReport;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Reads the Alertmanager of each integration that has {@code poll}, and posts what is new. */
@Context
public final class AlertmanagerRelay {
  private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerRelay.class);
  private static final int IN_ONE_POST = 100;

  /** Without the tokens, so that their rotation does not forget which alerts were sent. */
  private record Source(String integration, Poll poll, Optional<String> heartbeat) {}

  private final TasukiConfiguration configuration;
  private final ConfiguredClusters clusters;
  private final Optional<SharedStore> store;
  private final AlertPosts posts;
  private final RepeatedReads<Source> readers =
      new RepeatedReads<>(Reader::new, source -> source.poll().every());
  private final Map<Source, Text> problems = new ConcurrentHashMap<>();

  AlertmanagerRelay(
      TasukiConfiguration configuration,
      Secrets secrets,
      ConfiguredClusters clusters,
      PayloadStores payloads) {
    this.configuration = configuration;
    this.clusters = clusters;
    this.store = payloads.store();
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
          .ifPresent(poll -> wanted.add(new Source(integration.name(), poll, heartbeat)));
    }
    readers.keepOnly(wanted);
  }

  private boolean isServedHere(Poll poll) {
    Optional<String> pool =
        Objects.requireNonNull(configuration.clusters().get(poll.cluster())).pool();
    return configuration.worker().pools().contains(pool.orElse(WorkerSettings.DEFAULT_POOL));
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
    private Optional<String> service;
    private String said = "";
    private Instant written = Instant.EPOCH;

    Reader(Source source) {
      this.source = source;
      this.poll = source.poll();
      this.alerts = new PolledAlerts(source.heartbeat());
      this.service = poll.service();
    }

    @Override
    public void run() {
      Optional<Text> problem;
      try {
        problem = read();
      } catch (RuntimeException e) {
        String why = ShortText.of(Masks.over(String.valueOf(e.getMessage())), 300);
        problem =
            Optional.of(
                service
                    .map(one -> Text.of("poll.unreadable", one, poll.cluster(), why))
                    .orElseGet(() -> Text.of("poll.no-services", poll.cluster(), why)));
        // It may have been renamed or moved.
        service = poll.service();
      }
      if (readers.isWanted(source)) {
        report(problem);
      }
    }

    /** Says why no alerts came. */
    private Optional<Text> read() {
      AlertmanagerInCluster alertmanager =
          new AlertmanagerInCluster(clusters.of(poll.cluster(), Identity.READ));
      service = service.or(alertmanager::find);
      if (service.isEmpty()) {
        return Optional.of(Text.of("poll.none", poll.cluster()));
      }
      List<ObjectNode> due = alerts.due(alertmanager.alerts(service.get()), Instant.now());
      for (List<ObjectNode> some : Lists.partition(due, IN_ONE_POST)) {
        Integration integration = configuration.alerts().get(source.integration());
        String body = Json.write(Map.of("version", "4", "alerts", some));
        if (integration == null
            || !AlertPosts.isFinal(
                posts.post(integration, poll.starter(), body, "alerts will be sent again"))) {
          return Optional.of(Text.of("poll.not-taken", poll.cluster()));
        }
        alerts.delivered(some, Instant.now());
      }
      return Optional.empty();
    }

    private void report(Optional<Text> problem) {
      problems.compute(source, (_, _) -> problem.orElse(null));
      String state =
          problem
              .map(Text::english)
              .orElseGet(
                  () ->
                      "reads the Alertmanager %s of %s"
                          .formatted(service.orElse(""), poll.cluster()));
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
