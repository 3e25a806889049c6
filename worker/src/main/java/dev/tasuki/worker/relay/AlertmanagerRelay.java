package dev.tasuki.worker.relay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Lists;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.systems.monitoring.AlertmanagerInCluster;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.TasukiConfiguration.Integration;
import dev.tasuki.configuration.WorkerSettings;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.AlertSettings.Poll;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import io.micronaut.context.annotation.Context;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Reads the Alertmanager of each integration that has {@code poll}, and posts what is new. */
@Context
final class AlertmanagerRelay {
  private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerRelay.class);
  private static final int IN_ONE_POST = 100;

  private final TasukiConfiguration configuration;
  private final ConfiguredClusters clusters;
  private final AlertPosts posts;
  private final ScheduledExecutorService readers;

  AlertmanagerRelay(
      TasukiConfiguration configuration, Secrets secrets, ConfiguredClusters clusters) {
    this.configuration = configuration;
    this.clusters = clusters;
    this.posts = new AlertPosts(configuration, secrets);
    this.readers =
        Executors.newScheduledThreadPool(
            configuration.alerts().size(), Thread.ofVirtual().factory());
  }

  @PostConstruct
  void begin() {
    for (Integration integration : configuration.alerts().values()) {
      Optional<Poll> poll = integration.settings().poll().filter(this::isServedHere);
      if (poll.isPresent()) {
        var _ =
            readers.scheduleWithFixedDelay(
                new Reader(integration, poll.get()),
                0,
                poll.get().every().toMillis(),
                TimeUnit.MILLISECONDS);
      }
    }
  }

  private boolean isServedHere(Poll poll) {
    Optional<String> pool =
        Objects.requireNonNull(configuration.clusters().get(poll.cluster())).pool();
    return configuration.worker().pools().contains(pool.orElse(WorkerSettings.DEFAULT_POOL));
  }

  @PreDestroy
  void end() {
    readers.shutdownNow();
  }

  private final class Reader implements Runnable {
    private final Integration integration;
    private final Poll poll;
    private final PolledAlerts alerts;
    private Optional<String> service;
    private String state = "";

    Reader(Integration integration, Poll poll) {
      this.integration = integration;
      this.poll = poll;
      this.alerts =
          new PolledAlerts(integration.settings().heartbeat().map(AlertSettings.Heartbeat::alert));
      this.service = poll.service();
    }

    @Override
    public void run() {
      try {
        read();
      } catch (RuntimeException e) {
        String which = service.map(one -> "the Alertmanager " + one).orElse("the Services");
        // It may have been renamed or moved.
        service = poll.service();
        if (!readers.isShutdown()) {
          report(
              Level.WARN,
              "cannot read %s of %s: %s"
                  .formatted(
                      which,
                      poll.cluster(),
                      ShortText.of(Masks.over(String.valueOf(e.getMessage())), 300)));
        }
      }
    }

    private void read() {
      AlertmanagerInCluster alertmanager =
          new AlertmanagerInCluster(clusters.of(poll.cluster(), Identity.READ));
      service = service.or(alertmanager::find);
      if (service.isEmpty()) {
        report(
            Level.WARN,
            "finds no Alertmanager in %s; name its Service under poll.service, or let it post its alerts"
                .formatted(poll.cluster()));
        return;
      }
      List<ObjectNode> due = alerts.due(alertmanager.alerts(service.get()), Instant.now());
      report(
          Level.INFO, "reads the Alertmanager %s of %s".formatted(service.get(), poll.cluster()));
      for (List<ObjectNode> some : Lists.partition(due, IN_ONE_POST)) {
        String body = Json.write(Map.of("version", "4", "alerts", some));
        if (!AlertPosts.isFinal(
            posts.post(integration, poll.starter(), body, "alerts will be sent again"))) {
          return;
        }
        alerts.delivered(some, Instant.now());
      }
    }

    /** Only when it has changed. */
    private void report(Level level, String now) {
      if (!now.equals(state)) {
        LOG.atLevel(level).log(integration.name() + ": " + now);
      }
      state = now;
    }
  }
}
