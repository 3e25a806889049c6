package dev.tasuki.starter.alert.heartbeat;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.pause.StarterSide;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.run.TaskQueues;
import io.micronaut.context.annotation.Context;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The heartbeats that integrations expect. Temporal remembers the last one, so it may reach any
 * starter.
 */
@Context
public final class AlertHeartbeats {
  private static final Logger LOG = LoggerFactory.getLogger(AlertHeartbeats.class);
  private static final Duration OFTEN = Duration.ofSeconds(10);

  /** A worker asks again after a minute without work. */
  private static final Duration BETWEEN_POLLS = Duration.ofSeconds(90);

  /**
   * @param since when this starter began to expect the heartbeat; the sender could not reach it
   *     earlier
   */
  private record Expected(
      AlertSettings.Heartbeat heartbeat,
      Instant since,
      Optional<DeadMansSwitch> monitor,
      AtomicBoolean silent) {}

  private final TasukiConfiguration configuration;
  private final Function<SecretReference, DeadMansSwitch> switchOf;
  private final Memories memories;
  private final StarterSide side;
  private final Locale language;
  private final Clock clock;
  private final ScheduledExecutorService looking =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-heartbeats").daemon().factory());
  private volatile Map<String, Expected> expected = Map.of();

  AlertHeartbeats(
      TasukiConfiguration configuration,
      Secrets secrets,
      WorkflowServiceStubs stubs,
      Memories memories,
      StarterSide side,
      Clock clock) {
    this.side = side;
    this.memories = memories;
    this.language = configuration.language();
    this.clock = clock;
    Namespace namespace = new Namespace(stubs, configuration.temporal());
    BooleanSupplier workerPolls =
        () -> namespace.isPolledSince(TaskQueues.DEFAULT, clock.instant().minus(BETWEEN_POLLS));
    this.configuration = configuration;
    this.switchOf =
        url ->
            new DeadMansSwitch(
                () -> secrets.find(url),
                Outbound.of(configuration.outbound(), secrets),
                workerPolls);
    follow();
    configuration.live().onChange(_ -> follow());
  }

  @PostConstruct
  void begin() {
    var _ =
        looking.scheduleWithFixedDelay(
            this::look, OFTEN.toMillis(), OFTEN.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** A heartbeat whose settings have changed is expected anew. */
  private void follow() {
    Map<String, Expected> before = expected;
    Map<String, Expected> next = new TreeMap<>();
    for (Integration integration : configuration.alerts().values()) {
      integration
          .settings()
          .heartbeat()
          .ifPresent(heartbeat ->
              next.put(
                  integration.name(),
                  Optional.ofNullable(before.get(integration.name()))
                      .filter(it -> it.heartbeat().equals(heartbeat))
                      .orElseGet(() ->
                          new Expected(
                              heartbeat,
                              clock.instant(),
                              heartbeat.ping().map(switchOf),
                              new AtomicBoolean()))));
    }
    expected = next;
  }

  /** Whether an alert is the heartbeat of its integration, and so starts nothing. */
  public boolean isHeartbeat(String integration, Alert alert) {
    Expected one = expected.get(integration);
    return one != null && one.heartbeat().alert().equals(alert.name());
  }

  /**
   * Takes the heartbeat among the alerts of a post, if it fires.
   *
   * @throws RunbookException {@code TEMPORAL_UNREACHABLE}
   */
  public void take(String integration, List<Alert> alerts) {
    Expected one = expected.get(integration);
    if (one != null
        && alerts.stream()
            .anyMatch(alert ->
                isHeartbeat(integration, alert) && alert.status() == Alert.Status.FIRING)) {
      memories.heard(integration, one.heartbeat().within());
      one.silent().set(false);
      one.monitor().ifPresent(DeadMansSwitch::pingSoon);
    }
  }

  /** The known problems, for the health endpoint. Makes no remote calls. */
  public List<Diagnosis> problems() {
    List<Diagnosis> problems = new ArrayList<>();
    expected.forEach((name, it) -> {
      if (it.silent().get()) {
        problems.add(silence(name, it.heartbeat()));
      }
    });
    expected.forEach((name, it) ->
        it.monitor()
            .flatMap(DeadMansSwitch::problem)
            .ifPresent(why ->
                problems.add(
                    Diagnosis.degraded(
                        part(name) + ".ping",
                        Text.of("heartbeat.not-pinged", why).english(),
                        Text.of("heartbeat.not-pinged.fix").english()))));
    return problems;
  }

  /** Returns a message for each overdue heartbeat. */
  public List<Text> silent() {
    return expected.entrySet().stream()
        .filter(it -> it.getValue().silent().get())
        .map(it -> why(it.getKey(), it.getValue().heartbeat()))
        .toList();
  }

  private static Text why(String name, AlertSettings.Heartbeat heartbeat) {
    return Text.of(
        "heartbeat.silent", heartbeat.alert(), name, DurationText.write(heartbeat.within()));
  }

  private static Diagnosis silence(String name, AlertSettings.Heartbeat heartbeat) {
    return Diagnosis.degraded(
        part(name), why(name, heartbeat).english(), Text.of("heartbeat.silent.fix").english());
  }

  private void look() {
    if (!side.checkIn()) {
      return;
    }
    expected.forEach((name, one) -> {
      try {
        look(name, one);
      } catch (RuntimeException e) {
        LOG.debug(
            "the heartbeat of {} cannot be looked up; health reports Temporal itself", name, e);
      }
    });
  }

  private void look(String name, Expected one) {
    AlertSettings.Heartbeat heartbeat = one.heartbeat();
    Optional<Instant> overdue =
        clock.instant().isBefore(one.since().plus(heartbeat.within()))
            ? Optional.empty()
            : memories.overdueSince(name, heartbeat.within());
    if (overdue.isEmpty()) {
      one.silent().set(false);
      return;
    }
    if (!one.silent().getAndSet(true)) {
      LOG.warn("{}", silence(name, heartbeat).line());
    }
    memories.tell(
        new Notice(
            Notice.Kind.SILENCE,
            heartbeat.alert(),
            "",
            Optional.empty(),
            Text.literal(why(name, heartbeat).in(language)),
            "tasuki alerts"),
        List.of("silence", name, overdue.get().toString()));
  }

  private static String part(String integration) {
    return "alerts." + integration + ".heartbeat";
  }

  @PreDestroy
  void end() {
    looking.shutdownNow();
  }
}
