package dev.tasuki.bench;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.CurrentDetails;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.RunWatcher;
import dev.tasuki.workflows.run.RunbookWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A Temporal server in this JVM, and one worker of both: same options, converter and handlers. */
final class Stage implements AutoCloseable {
  static final SigningKeys KEYS = SigningKeys.make("bench");

  private final Milestones milestones = new Milestones();
  private final TestWorkflowEnvironment server;

  Stage() {
    this(Journal.NONE, Optional.empty(), "default", WorkerOptions.newBuilder());
  }

  /** With a journal, and on a real server if its address is given. */
  Stage(Journal journal, Optional<String> address, String namespace, WorkerOptions.Builder limits) {
    this(
        new Place(address, namespace, WorkerFactoryOptions.newBuilder(), limits),
        journal,
        Optional.empty());
  }

  /** Where the worker polls, and its limits. */
  private record Place(
      Optional<String> address,
      String namespace,
      WorkerFactoryOptions.Builder cache,
      WorkerOptions.Builder limits) {
    static Place of(Optional<String> address, WorkerFactoryOptions.Builder cache) {
      return new Place(address, "default", cache, WorkerOptions.newBuilder());
    }
  }

  /** On a real server. */
  static Stage on(String address) {
    return new Stage(Journal.NONE, Optional.of(address), "default", WorkerOptions.newBuilder());
  }

  /** On a real server, with activities that do something. */
  static Stage with(String address, Function<WorkflowClient, List<Object>> activities) {
    return new Stage(
        Place.of(Optional.of(address), WorkerFactoryOptions.newBuilder()),
        Journal.NONE,
        Optional.of(activities));
  }

  /** Keeps so many runs, on virtual threads as a real worker does, whose stacks are in the heap. */
  static Stage caching(int runs) {
    WorkerFactoryOptions.Builder cache =
        WorkerFactoryOptions.newBuilder()
            .setWorkflowCacheSize(runs * 2)
            .setMaxWorkflowThreadCount(runs * 4)
            .setUsingVirtualWorkflowThreads(true);
    return new Stage(Place.of(Optional.empty(), cache), Journal.NONE, Optional.empty());
  }

  private Stage(
      Place place, Journal journal, Optional<Function<WorkflowClient, List<Object>>> activities) {
    TestEnvironmentOptions.Builder options =
        TestEnvironmentOptions.newBuilder()
            .setUseTimeskipping(false)
            .setWorkflowClientOptions(
                WorkflowClientOptions.newBuilder()
                    .setNamespace(place.namespace())
                    .setDataConverter(TasukiData.converter())
                    .build())
            .setWorkerFactoryOptions(
                place
                    .cache()
                    .setShutdownCheckInterval(Duration.ofMillis(1))
                    .setWorkerInterceptors(milestones)
                    .build());
    place
        .address()
        .ifPresentOrElse(
            real -> options.setUseExternalService(true).setTarget(real),
            () ->
                options.registerSearchAttribute(RunTags.KEY.getName(), RunTags.KEY.getValueType()));
    server = TestWorkflowEnvironment.newInstance(options.build());
    Worker worker =
        server.newWorker(
            TaskQueues.DEFAULT, place.limits().setDefaultDeadlockDetectionTimeout(30_000).build());
    RunbookWorkflow.register(
        worker, KEYS.verifier(), RunWatcher.NOBODY, journal, false, CurrentDetails.PLAIN);
    worker.registerWorkflowImplementationTypes(
        HandWrittenWorkflow.class, HandWrittenReads.InTurn.class);
    worker.registerActivitiesImplementations(
        activities
            .map(own -> own.apply(server.getWorkflowClient()))
            .orElseGet(() -> List.of(new NoopHandlers(milestones, journal)))
            .toArray());
    server.start();
  }

  WorkflowClient client() {
    return server.getWorkflowClient();
  }

  Milestones milestones() {
    return milestones;
  }

  /** The worker forgets all runs; the server keeps them. */
  void emptyCache() {
    server.getWorkerFactory().shutdownNow();
    server.getWorkerFactory().awaitTermination(1, TimeUnit.MINUTES);
  }

  /** Bytes of a run's history, as the server stores it. */
  Size size(String workflowId) {
    var history = client().fetchHistory(workflowId).getHistory();
    return new Size(history.getEventsCount(), history.getSerializedSize());
  }

  /** How long a history is. */
  record Size(int events, int bytes) {}

  @Override
  public void close() {
    server.close();
  }
}
