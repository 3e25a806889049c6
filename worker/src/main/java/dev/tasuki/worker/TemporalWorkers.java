package dev.tasuki.worker;

import dev.tasuki.activities.dispatch.ActionActivity;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.policy.GoneNames;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.worker.incident.WorkerIncidentActivities;
import dev.tasuki.worker.lock.WatchOfLock;
import dev.tasuki.worker.oncall.BoardBeforeActivities;
import dev.tasuki.workflows.breaker.BreakersOfTarget;
import dev.tasuki.workflows.failover.HeartbeatOfSide;
import dev.tasuki.workflows.failover.SideWatch;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.incident.LedIncident;
import dev.tasuki.workflows.lock.FairLock;
import dev.tasuki.workflows.memory.NoticeMemory;
import dev.tasuki.workflows.oncall.OnCallFollower;
import dev.tasuki.workflows.oncall.OnCallOfNamespace;
import dev.tasuki.workflows.pause.SwitchesOfNamespace;
import dev.tasuki.workflows.review.ReviewOfRun;
import dev.tasuki.workflows.ring.UnitsOfOrganization;
import dev.tasuki.workflows.run.CurrentDetails;
import dev.tasuki.workflows.run.RunbookWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.run.slack.ChoicesOfCluster;
import dev.tasuki.workflows.run.slack.FinalUpdate;
import dev.tasuki.workflows.standing.StandingOfNamespace;
import dev.tasuki.workflows.standing.SurveyOfTarget;
import dev.tasuki.workflows.targetcount.TargetCountOfRun;
import io.micronaut.context.annotation.Factory;
import io.temporal.client.WorkflowClient;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import jakarta.inject.Singleton;
import java.time.Duration;

/** What polls Temporal; {@link Polling} starts and stops it. */
@Factory
final class TemporalWorkers {
  /** A cached run holds one thread, plus one for each message that it is handling. */
  private static final int SPARE_THREADS = 600;

  private static final int CONCURRENT_ACTIVITIES = 50;
  private static final int CONCURRENT_WORKFLOW_TASKS = 20;

  /** A cold host compiles expressions slowly; the warm-up at boot takes the worst of it. */
  private static final long DEADLOCK_MILLIS = Duration.ofSeconds(5).toMillis();

  @Singleton
  WorkerFactory workers(
      TasukiConfiguration configuration,
      WorkflowClient client,
      HistoryProtection protection,
      ActionActivity handlers,
      Journal journal,
      PayloadStores payloads,
      Verifier verifier,
      OnCallFollower onCall,
      SideWatch side,
      WorkerCounts counts) {
    int cached = configuration.worker().cachedRuns();
    WorkerFactory factory =
        WorkerFactory.newInstance(
            client,
            WorkerFactoryOptions.newBuilder()
                .setWorkerInterceptors(
                    new BoardBeforeActivities(onCall).after(protection.workerInterceptors()))
                .setWorkflowCacheSize(cached)
                .setMaxWorkflowThreadCount(cached + SPARE_THREADS)
                .setUsingVirtualWorkflowThreads(true)
                .build());
    for (String pool : configuration.worker().pools()) {
      String queue = TaskQueues.ofPool(pool);
      Worker worker = factory.newWorker(queue, options());
      worker.registerActivitiesImplementations(handlers);
      if (queue.equals(TaskQueues.DEFAULT)) {
        RunbookWorkflow.register(
            worker,
            verifier,
            counts,
            journal,
            () ->
                side.lastFailover().filter(_ -> side.hasStandby() || journal.equals(Journal.NONE)),
            payloads.payloads().isPresent(),
            new CurrentDetails(
                configuration.language(), configuration.zone(), ConsoleLinks.of(configuration)));
        ReviewOfRun.register(
            worker, verifier, new GoneNames(configuration)::reviewers, configuration.language());
        SwitchesOfNamespace.register(worker, verifier, configuration.language());
        OnCallOfNamespace.register(worker, verifier);
        StandingOfNamespace.register(worker, verifier);
        BreakersOfTarget.register(worker, verifier, configuration.language());
        worker.registerWorkflowImplementationTypes(
            FinalUpdate.class,
            ChoicesOfCluster.class,
            SurveyOfTarget.class,
            UnitsOfOrganization.class);
        FairLock.register(worker, configuration.language());
        LedIncident.register(worker, verifier, LedIncident.LONGEST_HISTORY);
        worker.registerWorkflowImplementationTypes(
            NoticeMemory.class, TargetCountOfRun.class, HeartbeatOfSide.class);
        worker.registerActivitiesImplementations(
            new WatchOfLock(client),
            new RunChains(client),
            new WorkerIncidentActivities(client, journal));
      }
    }
    return factory;
  }

  /**
   * Activities get platform threads. Virtual threads do not take turns, so an activity that loads a
   * client's classes would keep a core from every workflow and heartbeat for seconds.
   */
  private static WorkerOptions options() {
    return WorkerOptions.newBuilder()
        .setUsingVirtualThreadsOnWorkflowWorker(true)
        .setMaxConcurrentActivityExecutionSize(CONCURRENT_ACTIVITIES)
        .setMaxConcurrentWorkflowTaskExecutionSize(CONCURRENT_WORKFLOW_TASKS)
        .setDefaultDeadlockDetectionTimeout(DEADLOCK_MILLIS)
        .setStickyQueueScheduleToStartTimeout(TaskQueues.STICKY_TIMEOUT)
        .build();
  }
}
