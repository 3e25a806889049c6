package dev.tasuki.worker;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.worker.pause.SwitchWatch;
import dev.tasuki.workflows.failover.SideWatch;
import dev.tasuki.workflows.namespace.TemporalCheckup;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Context;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.worker.WorkerFactory;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts polling as soon as Temporal answers, and keeps looking whether it still does. A problem is
 * reported once, when it begins, and once when it is over.
 */
@Context
final class Polling {
  private static final Logger LOG = LoggerFactory.getLogger(Polling.class);
  private static final long EVERY_SECONDS = 2;
  private static final long ANSWER_SECONDS = 5;
  private static final long GRACE_SECONDS = 10;

  /**
   * Temporal's task queues learn of a failover up to 2 s after it is shown. A poll that comes
   * sooner gets no task for the minute that it lasts.
   */
  private static final int LOOKS_BEFORE_TAKING_OVER = 2;

  private final TasukiConfiguration configuration;
  private final WorkflowServiceStubs stubs;
  private final WorkerFactory workers;
  private final Warmup warmup;
  private final SwitchWatch switches;
  private final SideWatch side;
  private final RecentCalls calls;
  private final ScheduledExecutorService watch =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-temporal-watch").daemon().factory());
  private volatile State state = State.STARTING;
  private volatile Optional<Diagnosis> outage = Optional.empty();
  private int looksAsActive;

  /** Where the worker is. */
  enum State {
    STARTING,
    UNREACHABLE,
    POLLING,
    /** The other side of a failover is active. */
    STANDBY,
    STOPPING
  }

  Polling(
      TasukiConfiguration configuration,
      WorkflowServiceStubs stubs,
      WorkerFactory workers,
      Warmup warmup,
      SwitchWatch switches,
      SideWatch side,
      RecentCalls calls,
      MeterRegistry meters) {
    this.configuration = configuration;
    this.stubs = stubs;
    this.workers = workers;
    this.warmup = warmup;
    this.switches = switches;
    this.side = side;
    this.calls = calls;
    for (String pool : configuration.worker().pools()) {
      Gauge.builder("tasuki.worker.polling", () -> state == State.POLLING ? 1 : 0)
          .description("1 while this worker takes work of the pool from Temporal, otherwise 0.")
          .tags("pool", pool)
          .register(meters);
    }
  }

  @PostConstruct
  void begin() {
    watch.execute(warmup::run);
    var _ = watch.scheduleWithFixedDelay(this::look, 0, EVERY_SECONDS, TimeUnit.SECONDS);
  }

  State state() {
    return state;
  }

  /** Why the worker gets no work from Temporal; absent while it does, and before it has looked. */
  Optional<Diagnosis> outage() {
    return outage;
  }

  private void look() {
    if (state == State.POLLING && calls.isAnswered() && !side.hasStandby()) {
      return;
    }
    try {
      stubs
          .blockingStub()
          .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
          .describeNamespace(
              DescribeNamespaceRequest.newBuilder()
                  .setNamespace(configuration.temporal().namespace())
                  .build());
      side.checkIn();
      if (side.standingBy().isPresent()) {
        looksAsActive = 0;
        standBy();
      } else if (state != State.STANDBY || ++looksAsActive > LOOKS_BEFORE_TAKING_OVER) {
        reached();
      }
    } catch (StatusRuntimeException e) {
      missed(e.getStatus());
    } catch (RuntimeException e) {
      // The schedule would end silently.
      LOG.error("{}: checking Temporal failed", RunbookError.INTERNAL_ERROR.id(), e);
    }
  }

  private void standBy() {
    if (state != State.STOPPING && state != State.STANDBY) {
      workers.suspendPolling();
      outage = Optional.empty();
      state = State.STANDBY;
      LOG.info("This worker takes no work: {}", side.standingBy().orElseThrow());
    }
  }

  private void reached() {
    if (state == State.STOPPING || state == State.POLLING) {
      return;
    }
    if (!workers.isStarted()) {
      workers.start();
      switches.begin(calls::isBusy);
    }
    workers.resumePolling();
    outage = Optional.empty();
    state = State.POLLING;
    LOG.info(
        "Polling Temporal at {}, namespace {}",
        configuration.temporal().address(),
        configuration.temporal().namespace());
  }

  private void missed(Status status) {
    if (state == State.STOPPING) {
      return;
    }
    Diagnosis now = TemporalCheckup.refused(configuration.temporal(), status, Locale.ENGLISH);
    // One outage can produce several status codes, so a problem is new only if its suggested fix
    // differs.
    boolean known = outage.map(Diagnosis::fix).equals(Optional.of(now.fix()));
    outage = Optional.of(now);
    state = State.UNREACHABLE;
    if (!known) {
      LOG.warn(
          "{}: {}; going on trying every {} s. Nothing is lost meanwhile.",
          RunbookError.TEMPORAL_UNREACHABLE.id(),
          now.line(),
          EVERY_SECONDS);
    }
  }

  @PreDestroy
  void end() throws InterruptedException {
    state = State.STOPPING;
    watch.shutdownNow();
    workers.shutdown();
    workers.awaitTermination(GRACE_SECONDS, TimeUnit.SECONDS);
    if (!workers.isTerminated()) {
      workers.shutdownNow();
    }
  }
}
