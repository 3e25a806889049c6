package dev.tasuki.workflows.run;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.workflows.lock.FairLock;
import dev.tasuki.workflows.lock.LockState;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.slack.FinalUpdate;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.common.SearchAttributes;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.common.converter.DataConverter;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.testing.WorkflowReplayer;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerOptions;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;

/** Runs on a test server that skips time, with one worker and handlers that do as they are told. */
public abstract class OnTestServer {
  static final SigningKeys KEYS = SigningKeys.make("starter-1");
  static final Person HANAKO = new Person("hanako", List.of("@sre"));
  static final Person REQUESTER = new Person("ichiro", List.of("@sre"));

  /** Where each history that replays is kept for others; nowhere unless it is set. */
  private static final Optional<Histories> KEPT =
      Optional.ofNullable(System.getProperty("tasuki.histories")).map(Path::of).map(Histories::new);

  /**
   * On a busy machine the first task of a JVM loads classes for longer than the second that it has.
   */
  private static final WorkerOptions PATIENT =
      WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(30_000).build();

  private String name = "";
  private int kept;
  public final ScriptedHandlers handlers = new ScriptedHandlers();
  public TestWorkflowEnvironment temporal = environment(600);

  @BeforeAll
  static void warmUp() {
    RunbookWorkflow.warmUp();
  }

  @BeforeEach
  void begin(TestInfo test) {
    name =
        test.getTestClass().map(Class::getSimpleName).orElse("")
            + "."
            + test.getTestMethod().map(Method::getName).orElse("");
    work();
  }

  final void work() {
    register(temporal.newWorker(TaskQueues.DEFAULT, PATIENT), KEYS.verifier(), journal())
        .registerActivitiesImplementations(handlers);
    temporal.newWorker(TaskQueues.STARTER).registerActivitiesImplementations(handlers);
    handlers.locksBy(this::carry);
    temporal.start();
  }

  @AfterEach
  void close() {
    temporal.close();
  }

  Journal journal() {
    return Journal.NONE;
  }

  private static Worker register(Worker worker, Verifier verifier, Journal journal) {
    RunbookWorkflow.register(
        worker, verifier, RunWatcher.NOBODY, journal, false, CurrentDetails.PLAIN);
    worker.registerWorkflowImplementationTypes(FinalUpdate.class);
    FairLock.register(worker, Locale.ENGLISH);
    worker.registerActivitiesImplementations(new TestWatch());
    return worker;
  }

  static TestWorkflowEnvironment environment(int cache) {
    return environment(cache, TasukiData.converter());
  }

  public static TestWorkflowEnvironment environment(int cache, DataConverter data) {
    return environment(
        TestEnvironmentOptions.newBuilder()
            .setWorkflowClientOptions(
                WorkflowClientOptions.newBuilder().setDataConverter(data).build())
            .setWorkerFactoryOptions(
                InProcessTemporal.workers().setWorkflowCacheSize(cache).build()));
  }

  static TestWorkflowEnvironment environment(TestEnvironmentOptions.Builder options) {
    options.registerSearchAttribute(RunTags.KEY.getName(), RunTags.KEY.getValueType());
    RunAttributes.ALL.forEach(
        key -> options.registerSearchAttribute(key.getName(), key.getValueType()));
    return TestWorkflowEnvironment.newInstance(options.build());
  }

  private void carry(LockRequest request) {
    toStart(LockWorkflow.TYPE, LockWorkflow.idOf(request.key()), SearchAttributes.EMPTY)
        .signalWithStart(
            LockWorkflow.REQUEST,
            new Object[] {request},
            new Object[] {LockState.free(request.key())});
  }

  private WorkflowStub toStart(String type, String id, SearchAttributes attributes) {
    return temporal
        .getWorkflowClient()
        .newUntypedWorkflowStub(
            type,
            WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(TaskQueues.DEFAULT)
                .setTypedSearchAttributes(attributes)
                .build());
  }

  public final WorkflowStub start(PinnedRunbook runbook, String id, boolean announce) {
    StartRecord record = record(runbook, id);
    return start(
        id,
        new RunInput(
            KEYS.signer().sign(record),
            runbook,
            announce,
            Optional.of(RunTags.of(true, runbook.definition(), record, ""))));
  }

  /** As a starter does it. */
  final WorkflowStub start(String id, RunInput input) {
    SearchAttributes attributes =
        input
            .tags()
            .map(tags -> tags.attributes(RunState.RUNNING))
            .orElseGet(
                () -> RunAttributes.of(input.runbook().definition(), input.start().body(), ""));
    WorkflowStub run = toStart("node-replace", id, attributes);
    run.start(input);
    return run;
  }

  static StartRecord record(PinnedRunbook runbook, String id) {
    return new StartRecord(
        id,
        runbook.digest(),
        new TreeMap<>(),
        new Target("prod-a", "cluster", "prod", "eu-west-1", "production", "@sre"),
        REQUESTER,
        Mode.EXECUTE,
        "it is ill",
        Optional.empty(),
        Instant.parse("2026-11-22T09:00:00Z"));
  }

  /** Each look at the run is a query: the server answers it when the run has got that far. */
  public static RunView await(WorkflowStub run, Predicate<RunView> condition) {
    while (true) {
      RunView view = run.query(RunOperations.VIEW, RunView.class);
      if (condition.test(view)) {
        return view;
      }
      if (view.state().ended()) {
        throw new AssertionError("the run is over: " + view.progress().now());
      }
      Looks.pause();
    }
  }

  public final WorkflowStub stub(String id) {
    return temporal.getWorkflowClient().newUntypedWorkflowStub(id);
  }

  /** Replays with no key at all: a replay verifies nothing. */
  final void replays(String id) throws Exception {
    replays(temporal.getWorkflowClient().fetchHistory(id));
  }

  /** As {@link #replays(String)}, of one execution. */
  final void replays(WorkflowExecutionHistory history) throws Exception {
    kept++;
    KEPT.ifPresent(histories -> histories.write(name + "." + kept, history));
    replay(history);
  }

  static void replay(WorkflowExecutionHistory history) throws Exception {
    replay(history, TasukiData.converter());
  }

  public final void replays(String id, DataConverter data) throws Exception {
    replay(temporal.getWorkflowClient().fetchHistory(id), data);
  }

  private static void replay(WorkflowExecutionHistory history, DataConverter data)
      throws Exception {
    replayAndClose(history, environment(600, data));
  }

  static void replayAndClose(WorkflowExecutionHistory history, TestWorkflowEnvironment other)
      throws Exception {
    String id = history.getWorkflowExecution().getWorkflowId();
    try (other) {
      WorkflowReplayer.replayWorkflowExecution(
          WorkflowExecutionHistory.fromJson(history.toJson(false), id),
          register(
              other.newWorker("replay", PATIENT), new Verifier(new TreeMap<>()), Journal.NONE));
    }
  }

  static Answer send(WorkflowStub run, Signed<DecisionRecord> decision, String updateId) {
    return run.startUpdate(
            UpdateOptions.newBuilder(Answer.class)
                .setUpdateName(RunOperations.DECIDE)
                .setUpdateId(updateId)
                .setWaitForStage(WorkflowUpdateStage.COMPLETED)
                .build(),
            decision)
        .getResult();
  }

  /** Hanako's, of the first open approval request. */
  static DecisionRecord approval(RunView view, String click) {
    OpenApproval approvalRequest = view.open().approvals().getFirst();
    return new DecisionRecord(
        view.id(),
        view.start().firstRunId(),
        approvalRequest.gate(),
        approvalRequest.revision(),
        approvalRequest.digest(),
        HANAKO,
        Verdict.APPROVE,
        "",
        click,
        Instant.EPOCH);
  }
}
