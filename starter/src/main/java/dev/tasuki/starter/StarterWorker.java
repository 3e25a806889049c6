package dev.tasuki.starter;

import dev.tasuki.starter.client.CallbackWorkflow;
import dev.tasuki.starter.client.Callbacks;
import dev.tasuki.starter.delayed.DelayedStartWorkflow;
import dev.tasuki.starter.delayed.DueStarts;
import dev.tasuki.starter.drill.DrillControl;
import dev.tasuki.starter.drill.DrillsOfTarget;
import dev.tasuki.starter.incident.DiagnosesWorkflow;
import dev.tasuki.starter.incident.IncidentDiagnoses;
import dev.tasuki.starter.pause.CancelledRuns;
import dev.tasuki.starter.readiness.NightlyReadiness;
import dev.tasuki.starter.readiness.ReadinessChecks;
import dev.tasuki.starter.schedule.DueRuns;
import dev.tasuki.starter.schedule.ScheduleKeeper;
import dev.tasuki.starter.schedule.ScheduleLogWorkflow;
import dev.tasuki.starter.schedule.ScheduleNotices;
import dev.tasuki.starter.schedule.ScheduleWatch;
import dev.tasuki.starter.schedule.ScheduleWorkflow;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.StatusRuntimeException;
import io.micronaut.context.annotation.Context;
import io.temporal.client.WorkflowClient;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Provider;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the starter does unasked: it keeps the schedules, and works on them, on call-backs, on
 * delayed starts, on drills, on the diagnoses of incidents and on runs that were cancelled.
 */
@Context
final class StarterWorker {
  private static final Logger LOG = LoggerFactory.getLogger(StarterWorker.class);
  private static final Duration ROUND = Duration.ofSeconds(10);
  private static final int CACHED_WORKFLOWS = 50;

  private final ScheduledExecutorService rounds =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("tasuki-schedules").daemon().factory());

  private final ScheduleKeeper keeper;
  private final ScheduleWatch watch;

  private final Supplier<WorkerFactory> factory;
  private volatile Optional<WorkerFactory> workers = Optional.empty();

  StarterWorker(
      WorkflowClient client,
      HistoryProtection protection,
      ScheduleKeeper keeper,
      ScheduleWatch watch,
      Provider<ScheduleNotices> notices,
      Provider<DueRuns> due,
      Provider<ReadinessChecks> checks,
      Provider<Callbacks> callbacks,
      Provider<DrillControl> drills,
      Provider<IncidentDiagnoses> diagnoses,
      Provider<CancelledRuns> cancelled,
      Provider<DueStarts> delayed) {

    this.keeper = keeper;
    this.watch = watch;
    this.factory =
        () ->
            factory(
                client,
                protection,
                due.get(),
                notices.get(),
                checks.get(),
                callbacks.get(),
                drills.get(),
                diagnoses.get(),
                cancelled.get(),
                delayed.get());
  }

  private static WorkerFactory factory(
      WorkflowClient client, HistoryProtection protection, Object... steps) {
    WorkerFactory factory =
        WorkerFactory.newInstance(
            client,
            WorkerFactoryOptions.newBuilder()
                .setWorkerInterceptors(protection.workerInterceptors())
                .setWorkflowCacheSize(CACHED_WORKFLOWS)
                .setUsingVirtualWorkflowThreads(true)
                .build());
    Worker worker =
        factory.newWorker(
            TaskQueues.STARTER,
            WorkerOptions.newBuilder()
                .setUsingVirtualThreads(true)
                .setDefaultDeadlockDetectionTimeout(ROUND.toMillis())
                .build());
    worker.registerWorkflowImplementationTypes(
        ScheduleWorkflow.Waking.class,
        ScheduleLogWorkflow.Recording.class,
        NightlyReadiness.class,
        CallbackWorkflow.Following.class,
        DrillsOfTarget.class,
        DelayedStartWorkflow.Waiting.class,
        DiagnosesWorkflow.Passing.class);
    worker.registerActivitiesImplementations(steps);
    return factory;
  }

  @PostConstruct
  void begin() {
    var _ = rounds.scheduleWithFixedDelay(this::round, 0, ROUND.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void round() {
    try {
      poll();
      try {
        keeper.keep();
      } finally {
        // The metrics have to show overdue schedules while the journal is away.
        watch.look();
      }

    } catch (RunbookException | StatusRuntimeException e) {
      LOG.warn("schedules and call-backs wait for Temporal or the journal: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("schedules cannot be kept, by a mistake of Tasuki", e);
    }
  }

  /** Starting a factory that runs does nothing. */
  private void poll() {
    WorkerFactory made = workers.orElseGet(factory);
    workers = Optional.of(made);
    made.start();
  }

  @PreDestroy
  void close() {
    rounds.shutdownNow();
    workers.ifPresent(WorkerFactory::shutdownNow);
  }
}
