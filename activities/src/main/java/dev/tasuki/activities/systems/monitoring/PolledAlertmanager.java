package dev.tasuki.activities.systems.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.systems.service.JsonEndpoint;
import dev.tasuki.activities.systems.service.ServiceAddress;
import dev.tasuki.activities.systems.service.ServiceAnswers;
import dev.tasuki.activities.systems.service.ServiceConnector;
import dev.tasuki.activities.systems.service.ServiceSearch;
import dev.tasuki.configuration.alert.AlertSettings.Poll;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds and reads the Alertmanager of one integration that has {@code poll}. Not thread-safe. */
public final class PolledAlertmanager {
  private static final int USUAL_PORT = 9093;
  private static final Duration SEARCH_EVERY = Duration.ofMinutes(1);
  private static final Duration CONNECT = Duration.ofSeconds(10);
  private static final String ALERTS = "/api/v2/alerts";

  private static final String STATUS = "/api/v2/status";

  /**
   * Prometheus repeats its alerts every minute or two, and Alertmanager keeps none over a restart.
   */
  private static final Duration REFILLED = Duration.ofMinutes(5);

  private final Poll poll;
  private final Supplier<ServiceConnector> cluster;
  private final Outbound outbound;
  private Optional<ServiceAddress> service;
  private List<ServiceAddress> candidates = List.of();
  private Instant searched = Instant.EPOCH;
  private Optional<JsonEndpoint> endpoint = Optional.empty();

  /**
   * The result of one poll.
   *
   * @param alerts all of them, including the silenced, inhibited and muted ones
   * @param muted the fingerprints of those that a time interval mutes
   * @param warnings problems that did not prevent the read
   */
  public record Listing(List<JsonNode> alerts, Set<String> muted, List<Text> warnings) {}

  public PolledAlertmanager(Poll poll, Supplier<ServiceConnector> cluster, Outbound outbound) {
    this.poll = poll;
    this.cluster = cluster;
    this.outbound = outbound;
    this.service = poll.service().flatMap(ServiceAddress::parse);
  }

  /** Its URL or Service; empty until one is found. */
  public String address() {
    return poll.url().or(() -> service.map(ServiceAddress::toString)).orElse("");
  }

  /**
   * Reads its alerts.
   *
   * @throws RunbookException that says why there are none to read
   */
  public Listing read(Instant now) {
    List<Text> warnings = new ArrayList<>();
    if (poll.url().isEmpty() && poll.service().isEmpty()) {
      discover(now).ifPresent(warnings::add);
    }
    List<JsonNode> alerts = alerts();
    try {
      return new Listing(alerts, muted(alerts, now), warnings);
    } catch (RuntimeException e) {
      // An unwanted diagnosis does less harm than a missed alert.
      warnings.add(Text.of("poll.mutes-unknown", address(), ServiceAnswers.reason(e)));
      return new Listing(alerts, Set.of(), warnings);
    }
  }

  /**
   * Whether it has run for long enough to know all alerts that fire. Ask after a successful {@link
   * #read}.
   */
  public boolean listsAll(Instant now) {
    String started = endpoint.orElseThrow().get(STATUS).path("uptime").asText();
    return !now.isBefore(OffsetDateTime.parse(started).toInstant().plus(REFILLED));
  }

  /** Finds it, and returns a route that threads may share. A failure names the Alertmanager. */
  JsonEndpoint open(Instant now) {
    if (poll.url().isEmpty() && poll.service().isEmpty()) {
      var _ = discover(now);
    }
    JsonEndpoint route = explained(this::connect);
    return path -> explained(() -> route.get(path));
  }

  private <T> T explained(Supplier<T> request) {
    try {
      return request.get();
    } catch (RuntimeException e) {
      throw unreadable(e);
    }
  }

  private RunbookException unreadable(RuntimeException cause) {
    return new RunbookException(
        RunbookError.TARGET_TRANSIENT,
        Text.of("poll.unreadable", address(), poll.cluster(), ServiceAnswers.reason(cause)),
        cause);
  }

  /**
   * Never chooses among several, because whoever may create a Service could then become the source
   * of alerts. It keeps the one that it reads already, and returns a warning.
   */
  private Optional<Text> discover(Instant now) {
    if (endpoint.isEmpty() || !now.isBefore(searched.plus(SEARCH_EVERY))) {
      try {
        candidates = search();
        searched = now;
      } catch (RuntimeException e) {
        Text problem = Text.of("poll.no-services", poll.cluster(), ServiceAnswers.reason(e));
        if (service.isEmpty()) {
          throw new RunbookException(RunbookError.TARGET_TRANSIENT, problem, e);
        }
        // Alerts matter most while the API server is down.
        return Optional.of(problem);
      }
    }
    if (service.filter(candidates::contains).isEmpty()) {
      service = candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
      endpoint = Optional.empty();
    }
    String names =
        String.join(
            ", ", ShortList.of(candidates.stream().map(ServiceAddress::toString).toList(), 5));
    if (service.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          candidates.isEmpty()
              ? Text.of("poll.none", poll.cluster())
              : Text.of("poll.several", poll.cluster(), names));
    }
    return candidates.size() == 1
        ? Optional.empty()
        : Optional.of(Text.of("poll.one-of-several", poll.cluster(), names, address()));
  }

  private List<ServiceAddress> search() {
    return new ServiceSearch(
            cluster.get().client(),
            name -> name.contains("alertmanager"),
            port ->
                port.path("port").asInt() == USUAL_PORT
                    || port.path("targetPort").asInt() == USUAL_PORT)
        .in("");
  }

  private List<JsonNode> alerts() {
    try {
      endpoint = Optional.of(endpoint.orElseGet(this::connect));
      JsonNode answer = endpoint.orElseThrow().get(ALERTS);
      if (!answer.isArray()) {
        throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("poll.no-list"));
      }
      return answer.valueStream().toList();
    } catch (RuntimeException e) {
      endpoint = Optional.empty();
      throw unreadable(e);
    }
  }

  private JsonEndpoint connect() {
    if (poll.url().isPresent()) {
      // Only tasuki.yml gives this URL, and it may name a port that the user has forwarded.
      return JsonEndpoint.at(poll.url().get(), new AddressGuard(true, outbound));
    }
    return cluster.get().connect(service.orElseThrow(), ALERTS, CONNECT);
  }

  private Set<String> muted(List<JsonNode> alerts, Instant now) {
    if (alerts.isEmpty()) {
      return Set.of();
    }
    RoutingTree routes = RoutingTree.ofStatus(endpoint.orElseThrow().get(STATUS));
    return alerts.stream()
        .filter(alert -> routes.mute(alert.path("labels"), now))
        .map(alert -> alert.path("fingerprint").asText())
        .collect(Collectors.toSet());
  }
}
