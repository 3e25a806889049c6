package dev.tasuki.testrunner;

import dev.tasuki.runs.payload.PayloadMemory;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.workflows.lock.FairLock;
import dev.tasuki.workflows.lock.HolderWatch;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.RunbookWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.temporal.activity.Activity;
import io.temporal.activity.DynamicActivity;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.EncodedValues;
import io.temporal.common.interceptors.WorkerInterceptor;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A Temporal server in this process, whose time is skipped, with one worker. Cases are run on it
 * one after the other: they share its clock.
 */
final class RunbookTestServer implements AutoCloseable {
  /** Of this process alone: a test decides nothing elsewhere. */
  static final SigningKeys KEYS = SigningKeys.make("test");

  private static final Verifier VERIFIER = KEYS.verifier();

  /** One for all servers: what was run on one is replayed on another. */
  private static final DataConverter DATA = TasukiData.converter(Optional.of(new PayloadMemory()));

  /**
   * A worker stops its thread pools one after the other, and looks this often whether one has
   * stopped. With Temporal's 250 ms, stopping takes several times as long as a case.
   */
  private static final Duration SHUTDOWN_CHECK = Duration.ofMillis(1);

  /**
   * Prints a stack trace at level INFO when a server stops before it has heard that a poll was
   * cancelled. The field keeps the logger, and so its level.
   */
  private static final Logger LATE_CANCELLATIONS = Logger.getLogger(Context.class.getName());

  static {
    LATE_CANCELLATIONS.setLevel(Level.WARNING);
  }

  private final TestWorkflowEnvironment server;
  private volatile Optional<Player> player = Optional.empty();

  /**
   * The case that is run.
   *
   * @param id of its run; those that it starts have ids that begin with this one
   * @param seen is shown each of its runs whenever that has done all it can for now
   * @param broken is told when the server has broken a run
   */
  record Player(String id, DynamicActivity handlers, Consumer<RunView> seen, Runnable broken) {}

  RunbookTestServer(Instant begins) {
    this.server =
        server(
            begins,
            List.of(new RefusedCancellations(() -> player.ifPresent(now -> now.broken().run()))),
            new CallsInOrder(),
            new IdleRunObserver(
                view -> playerOf(view.id()).ifPresent(now -> now.seen().accept(view))));
    DynamicActivity handlers = this::act;
    Worker worker = server.newWorker(TaskQueues.DEFAULT, oneAfterTheOther());
    RunbookWorkflow.register(worker, VERIFIER);
    FairLock.register(worker, Locale.ENGLISH);
    HolderWatch watch =
        _ -> {
          throw nobodyIsGone();
        };
    worker.registerActivitiesImplementations(watch, handlers);
    server.start();
  }

  /** A case begins, and the one before is over. */
  void enter(Player next) {
    player = Optional.of(next);
  }

  private Optional<Player> playerOf(String run) {
    return player.filter(now -> run.equals(now.id()) || run.startsWith(now.id() + ":"));
  }

  private Object act(EncodedValues arguments) {
    String run = String.valueOf(Activity.getExecutionContext().getInfo().getWorkflowId());
    return playerOf(run)
        .orElseThrow(
            () -> ApplicationFailure.newNonRetryableFailure("the run is over: " + run, "over"))
        .handlers()
        .execute(arguments);
  }

  /**
   * Runs in a test are never killed and always release their locks. So the lock need not check its
   * holder again, which it would do 168 times in a one-week wait.
   */
  private static ApplicationFailure nobodyIsGone() {
    ApplicationFailure failure = HolderWatch.allThere();
    failure.setNextRetryDelay(Duration.ofDays(365));
    return failure;
  }

  /** A server for cases, or for replaying. */
  static TestWorkflowEnvironment server(
      Instant begins, List<ClientInterceptor> calls, WorkerInterceptor... interceptors) {
    WorkerFactoryOptions factory =
        WorkerFactoryOptions.newBuilder()
            .setWorkerInterceptors(interceptors)
            .setShutdownCheckInterval(SHUTDOWN_CHECK)
            .build();
    TestEnvironmentOptions.Builder options =
        TestEnvironmentOptions.newBuilder()
            .setInitialTime(begins)
            .setWorkflowServiceStubsOptions(
                WorkflowServiceStubsOptions.newBuilder().setGrpcClientInterceptors(calls).build())
            .setWorkflowClientOptions(
                WorkflowClientOptions.newBuilder().setDataConverter(DATA).build())
            .setWorkerFactoryOptions(factory);
    options.registerSearchAttribute(RunTags.KEY.getName(), RunTags.KEY.getValueType());
    return TestWorkflowEnvironment.newInstance(options.build());
  }

  /** Calls at the same moment are answered in the order in which the run made them. */
  private static WorkerOptions oneAfterTheOther() {
    return unhurried()
        .setMaxConcurrentActivityExecutionSize(1)
        .setMaxConcurrentActivityTaskPollers(1)
        .build();
  }

  /** On a busy machine a workflow's thread may not come to run for seconds. */
  static WorkerOptions.Builder unhurried() {
    return WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(30_000);
  }

  TestWorkflowEnvironment server() {
    return server;
  }

  @Override
  public void close() {
    server.close();
  }
}
