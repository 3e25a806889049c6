package dev.tasuki.bench;

import dev.tasuki.journal.Journal;
import dev.tasuki.signature.SigningKeys;
import dev.tasuki.workflow.RunTags;
import dev.tasuki.workflow.RunWatcher;
import dev.tasuki.workflow.RunbookWorkflow;
import dev.tasuki.workflow.TaskQueues;
import dev.tasuki.workflow.TasukiData;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;

/** A Temporal server in this JVM, and one worker of both: same options, converter and hands. */
final class Stage implements AutoCloseable {
  static final SigningKeys KEYS = SigningKeys.make("bench");

  private final Milestones milestones = new Milestones();
  private final TestWorkflowEnvironment server;

  Stage() {
    this(Journal.NONE, Optional.empty(), "default", WorkerOptions.newBuilder());
  }

  /** With a journal, and on a real server if its address is given. */
  Stage(Journal journal, Optional<String> address, String namespace, WorkerOptions.Builder limits) {
    TestEnvironmentOptions.Builder options =
        TestEnvironmentOptions.newBuilder()
            .setUseTimeskipping(false)
            .setWorkflowClientOptions(
                WorkflowClientOptions.newBuilder()
                    .setNamespace(namespace)
                    .setDataConverter(TasukiData.converter())
                    .build())
            .setWorkerFactoryOptions(
                WorkerFactoryOptions.newBuilder().setWorkerInterceptors(milestones).build());
    address.ifPresentOrElse(
        real -> options.setUseExternalService(true).setTarget(real),
        () -> options.registerSearchAttribute(RunTags.KEY.getName(), RunTags.KEY.getValueType()));
    server = TestWorkflowEnvironment.newInstance(options.build());
    Worker worker =
        server.newWorker(
            TaskQueues.DEFAULT, limits.setDefaultDeadlockDetectionTimeout(30_000).build());
    RunbookWorkflow.register(
        worker, KEYS.verifier(), RunWatcher.NOBODY, journal, Locale.ENGLISH, ZoneOffset.UTC);
    worker.registerWorkflowImplementationTypes(HandWrittenWorkflow.class);
    worker.registerActivitiesImplementations(new NoopHands(milestones, journal));
    server.start();
  }

  WorkflowClient client() {
    return server.getWorkflowClient();
  }

  Milestones milestones() {
    return milestones;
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
