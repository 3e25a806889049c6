package dev.tasuki.starter.alert.heartbeat;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.AlertSettings.Poll;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.ListedAlerts;
import dev.tasuki.protocol.doctor.PollReport;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows whether workers can read the Alertmanagers that they are to read. Thread-safe. */
@Singleton
public final class AlertPolls {
  private static final Logger LOG = LoggerFactory.getLogger(AlertPolls.class);
  private static final Duration FRESH = Duration.ofSeconds(10);

  private final Supplier<SortedMap<String, Integration>> integrations;
  private final Optional<SharedStore> store;
  private final InstantSource clock;
  private final Map<String, Instant> expectedSince = new HashMap<>();
  private final ScheduledExecutorService looking =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private volatile SortedMap<String, Text> unread = new TreeMap<>();

  private final Map<String, List<String>> ended = new ConcurrentHashMap<>();

  @Inject
  AlertPolls(TasukiConfiguration configuration, PayloadStores payloads, Clock clock) {
    this(configuration::alerts, payloads.store(), clock);
  }

  AlertPolls(
      Supplier<SortedMap<String, Integration>> integrations,
      Optional<SharedStore> store,
      InstantSource clock) {
    this.integrations = integrations;
    this.store = store;
    this.clock = clock;
  }

  @PostConstruct
  void begin() {
    var _ = looking.scheduleWithFixedDelay(this::look, 0, FRESH.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the reason for each Alertmanager that cannot be polled. */
  public List<Text> unread() {
    return List.copyOf(unread.values());
  }

  /**
   * The {@linkplain ListedAlerts#episode episodes} that have left the Alertmanager that listed
   * them.
   */
  public Set<String> ended() {
    return ended.values().stream().flatMap(List::stream).collect(Collectors.toSet());
  }

  /** The known problems, for the health endpoint. Makes no remote calls. */
  public List<Diagnosis> problems() {
    return unread.entrySet().stream()
        .map(one -> PollReport.diagnosis(one.getKey(), one.getValue()))
        .toList();
  }

  /** Without a payload store, only the health of the worker tells. */
  synchronized void look() {
    SortedMap<String, Poll> polls = new TreeMap<>();
    integrations
        .get()
        .forEach((name, one) -> one.settings().poll().ifPresent(poll -> polls.put(name, poll)));
    expectedSince.keySet().retainAll(polls.keySet());
    SortedMap<String, Text> found = new TreeMap<>();
    store.ifPresent(in ->
        polls.forEach(
            (name, poll) -> problem(in, name, poll).ifPresent(why -> found.put(name, why))));
    unread = found;
    ended.keySet().retainAll(polls.keySet());
    store.ifPresent(in -> polls.keySet().forEach(name -> readEnded(in, name)));
  }

  private void readEnded(SharedStore in, String name) {
    try {
      ended.put(name, ListedAlerts.read(in, name).ended());
    } catch (IOException | RuntimeException e) {
      LOG.debug("it is not known whether more alerts of {} have ended", name, e);
    }
  }

  private Optional<Text> problem(SharedStore in, String name, Poll poll) {
    Instant now = clock.instant();
    Instant expected = expectedSince.computeIfAbsent(name, _ -> now);
    Duration patience = PollReport.RENEWED.plus(poll.every()).multipliedBy(2);
    Optional<PollReport> report =
        report(in, name).filter(it -> now.isBefore(it.at().plus(patience)));
    if (report.isPresent() || now.isBefore(expected.plus(patience))) {
      return report.flatMap(PollReport::problem);
    }
    return Optional.of(Text.of("poll.no-worker", poll.cluster(), DurationText.write(patience)));
  }

  private static Optional<PollReport> report(SharedStore in, String name) {
    try {
      return PollReport.read(in, name);
    } catch (IOException | RuntimeException e) {
      LOG.debug(
          "the report on {} cannot be read; health reports the payload store itself", name, e);
      return Optional.empty();
    }
  }

  @PreDestroy
  void end() {
    looking.shutdownNow();
  }
}
