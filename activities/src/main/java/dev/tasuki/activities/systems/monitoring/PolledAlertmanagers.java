package dev.tasuki.activities.systems.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.systems.service.JsonEndpoint;
import dev.tasuki.activities.systems.service.ServiceConnector;
import dev.tasuki.configuration.alert.AlertSettings.Poll;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lets steps read the Alertmanager that an integration polls in their cluster. Its address comes
 * from tasuki.yml or from the cluster's Services, and never from an alert. Nothing of a step's
 * input is sent. Thread-safe.
 */
public final class PolledAlertmanagers {
  public static final PolledAlertmanagers NONE =
      new PolledAlertmanagers(
          List::of,
          poll -> {
            throw new IllegalStateException("no integration polls " + poll.cluster());
          },
          Outbound.UNSET);

  private final Supplier<Collection<Integration>> integrations;
  private final Function<Poll, ServiceConnector> clusters;
  private final Outbound outbound;

  /** The runs of a storm do not each list the cluster's Services. */
  private final Cache<Poll, JsonEndpoint> routes =
      CacheBuilder.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();

  public PolledAlertmanagers(
      Supplier<Collection<Integration>> integrations,
      Function<Poll, ServiceConnector> clusters,
      Outbound outbound) {
    this.integrations = integrations;
    this.clusters = clusters;
    this.outbound = outbound;
  }

  /** That of the run's alert, or else the only one of the step's cluster. */
  Optional<AlertmanagerReads> of(Attempt attempt) {
    List<Integration> polling = polling(attempt);
    return ofOwnAlert(attempt)
        .or(() -> polling.size() == 1 ? reads(polling.getFirst()) : Optional.empty());
  }

  Optional<AlertmanagerReads> ofOwnAlert(Attempt attempt) {
    Optional<String> own = attempt.proven().alert().map(AlertOrigin::integration);
    return polling(attempt).stream()
        .filter(one -> own.equals(Optional.of(one.name())))
        .findFirst()
        .flatMap(this::reads);
  }

  private List<Integration> polling(Attempt attempt) {
    return integrations.get().stream()
        .filter(one -> one.polls(attempt.call().target().name()))
        .toList();
  }

  private Optional<AlertmanagerReads> reads(Integration integration) {
    return integration
        .settings()
        .poll()
        .map(poll ->
            new Polled(
                path -> SystemAnswer.of("alerts." + integration.name(), get(poll, path)).list("")));
  }

  private JsonNode get(Poll poll, String path) {
    JsonEndpoint route = routes.getIfPresent(poll);
    if (route == null) {
      route =
          new PolledAlertmanager(poll, () -> clusters.apply(poll), outbound).open(Instant.now());
      routes.put(poll, route);
    }
    try {
      return route.get(path);
    } catch (RunbookException e) {
      routes.invalidate(poll);
      throw e;
    }
  }

  private record Polled(Function<String, List<SystemAnswer>> lists) implements AlertmanagerReads {
    @Override
    public List<SystemAnswer> alertsWith(Map<String, String> labels) {
      return lists.apply("/api/v2/alerts").stream()
          .filter(alert -> hasAll(alert.texts("/labels"), labels))
          .toList();
    }

    @Override
    public List<SystemAnswer> allSilences() {
      return lists.apply("/api/v2/silences");
    }

    private static boolean hasAll(Map<String, String> labels, Map<String, String> wanted) {
      return wanted.entrySet().stream()
          .allMatch(one -> labels.getOrDefault(one.getKey(), "").equals(one.getValue()));
    }
  }
}
