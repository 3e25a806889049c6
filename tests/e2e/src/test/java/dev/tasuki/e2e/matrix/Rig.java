package dev.tasuki.e2e.matrix;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.ClearText;
import dev.tasuki.e2e.HistoryLines;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.workflows.lock.LockState;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOutcome;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflowservice.v1.DeleteWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A real Temporal server with its database file, workers as processes, and the ledger. */
final class Rig implements AutoCloseable {
  private static final String DATABASE = "temporal.db";
  private static final String BACKUP = "backup.db";
  private static final Duration READY = Duration.ofMinutes(4);
  private static final RunTags TAGS = new RunTags(true, false, List.of());

  final Ledger ledger;
  final MatrixJournal journal;
  private final SigningKeys keys = SigningKeys.make("matrix");
  private final Path folder;
  private final Path binary;
  private final int port = Ports.free();
  private final int httpPort = Ports.free();
  private final SortedMap<String, ChildProcess> workers = new TreeMap<>();
  private final WorkflowServiceStubs stubs;
  private final WorkflowClient client;
  private final int history;
  private ChildProcess server;
  private String systems = "";
  private final AtomicInteger started = new AtomicInteger();

  Rig() {
    this(0);
  }

  /**
   * Starts the server.
   *
   * @param history events after which a run goes on in a new execution; 0 for the server's measure
   */
  Rig(int history) {
    this.history = history;
    this.folder = temporaryFolder();
    WorkerCommand.ensureArchive(folder.resolve("sandbox"));
    this.journal = new MatrixJournal(folder);
    this.ledger = new Ledger(journal::arrived);
    this.binary = TestingTasuki.tools().fetch().temporal();
    this.server = launch();
    this.stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget("127.0.0.1:" + port)
                .setRpcTimeout(Duration.ofMinutes(1))
                .build());
    this.client = WorkflowClient.newInstance(stubs, readClientOptions());
  }

  /** With the history key and the payload store of the workers. */
  WorkflowClientOptions clientOptions() {
    return client.getOptions();
  }

  private WorkflowClientOptions readClientOptions() {
    try {
      Files.createDirectories(folder.resolve("evidence"));
      Path file = Files.writeString(folder.resolve("client.yml"), storeAndKeys());
      return ClearText.of(file).protection().clientOptions().build();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the settings of a client", e);
    }
  }

  private String storeAndKeys() throws IOException {
    return """
    evidence: { folder: evidence }
    keys:
      verifying: [{ id: matrix, public: "%s" }]
    """
            .formatted(keys.publicText())
        + HistoryLines.of(folder, Instant.EPOCH, "history-1");
  }

  private static Path temporaryFolder() {
    try {
      return Files.createTempDirectory("tasuki-matrix-");
    } catch (IOException e) {
      throw new UncheckedIOException("no folder for the kill matrix", e);
    }
  }

  private ChildProcess launch() {
    return TemporalServer.start(
        new TemporalServer.Options(
            binary,
            folder.resolve(DATABASE),
            folder.resolve("temporal.log"),
            port,
            httpPort,
            0,
            history,
            ""));
  }

  /** Adds these lines to the configuration of the workers that start from now on. */
  void systems(String yaml) {
    systems = yaml;
  }

  int temporalPort() {
    return port;
  }

  void killServer() {
    server.kill();
  }

  void startServer() {
    server = launch();
  }

  void killWorker(String name) {
    worker(name).kill();
  }

  void killWorkers() {
    workers.values().forEach(ChildProcess::kill);
  }

  ChildProcess worker(String name) {
    return Optional.ofNullable(workers.get(name)).orElseThrow();
  }

  /** Copies Temporal's database while nothing writes to it; workers are to be dead. */
  void backUp() {
    server.close();
    copyDatabase(DATABASE, BACKUP);
    startServer();
  }

  /** Temporal as it was at the backup; what it took in since is gone. */
  void restore() {
    killServer();
    copyDatabase(BACKUP, DATABASE);
    startServer();
  }

  /** With the files that SQLite keeps beside it. */
  private void copyDatabase(String from, String to) {
    for (String beside : List.of("", "-wal", "-shm")) {
      try {
        Files.deleteIfExists(folder.resolve(to + beside));
        if (Files.exists(folder.resolve(from + beside))) {
          Files.copy(folder.resolve(from + beside), folder.resolve(to + beside));
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot copy " + from + beside, e);
      }
    }
  }

  /** Starts a worker that reaches Temporal at a port of this machine, and waits until it polls. */
  void startWorker(String name, int temporal) {
    startWorker(name, temporal, "", "");
  }

  /** Starts this worker, unless an earlier test has left it running. */
  void ensureWorker(String name) {
    if (!workers.containsKey(name) || !worker(name).alive()) {
      startWorker(name, port);
    }
  }

  /** Starts a worker that keeps so many runs in memory. */
  void startWorkerWithCache(String name, int runs) {
    startWorker(name, port, ", cached-runs: " + runs, "");
  }

  /** Starts a worker of another build: the classes of a folder replace ours. */
  void startWorkerOfBuild(String name, Path classes) {
    startWorker(name, port, "", classes.toString());
  }

  /** Starts a worker that was told when Temporal's database came back from its backup. */
  void startWorkerAfterRestore(String name) {
    startWorker(name, port, ", restored-at: " + Instant.now().truncatedTo(ChronoUnit.SECONDS), "");
  }

  private void startWorker(String name, int temporal, String more, String build) {
    int management = Ports.free();
    Path configuration = folder.resolve(name + ".yml");
    try {
      Files.writeString(
          configuration,
          """
          temporal: { address: "127.0.0.1:%d", namespace: default }
          people:
            members: { hanako: {}, ichiro: {} }
            groups: { "@sre": [hanako] }
          policy: { gates: [{ approvers: ["@sre"], number: 1, expires: 1h, valid-for: 1h }] }
          worker: { management-port: %d%s }
          """
                  .formatted(temporal, management, more)
              + storeAndKeys()
              + journal.configuration()
              + systems);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + configuration, e);
    }
    Application.Place place =
        new Application.Place(
            Installation.at(TestingTasuki.home()),
            configuration,
            management,
            System.getenv(),
            folder.resolve(name + ".log"));
    List<String> command =
        WorkerCommand.of(
            place,
            List.of(
                "-Xmx192m",
                "-D" + MatrixWorker.LEDGER + "=" + ledger.url(),
                "-D" + MatrixWorker.BUILD + "=" + build));
    ChildProcess process =
        ChildProcess.start(
            new ChildProcess.Launch("worker " + name, command, journal.environment(), place.log()));
    workers.put(name, process);
    Application.WORKER.awaitReady(process, place);
  }

  /** Starts a run of this plan; its id. */
  String start(Plan plan) {
    String id = name(plan);
    plan.prepare(ledger, id);
    return start(id, plan.runbook());
  }

  /** An id for a run of this plan. */
  String name(Plan plan) {
    return name(plan.construct().word() + "-" + plan.kind().word());
  }

  String name(String of) {
    return of + "-" + started.incrementAndGet();
  }

  /** Starts a run; its id. */
  String start(String id, PinnedRunbook runbook) {
    return start(id, runbook, Optional.of(TAGS));
  }

  /** Starts a run that is found by these; its id. */
  String start(String id, PinnedRunbook runbook, Optional<RunTags> tags) {
    StartRecord record =
        new StartRecord(
            id,
            runbook.digest(),
            new TreeMap<>(),
            Target.none(),
            Responder.REQUESTER,
            Mode.EXECUTE,
            "to be interrupted",
            Optional.empty(),
            Instant.now());
    WorkflowStub stub =
        client.newUntypedWorkflowStub(
            runbook.definition().id(),
            WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(TaskQueues.DEFAULT)
                .setTypedSearchAttributes(
                    tags.map(of -> of.attributes(RunState.RUNNING))
                        .orElseGet(() -> RunAttributes.of(runbook.definition(), record, "")))
                .build());
    stub.start(new RunInput(keys.signer().sign(record), runbook, false, tags));
    return id;
  }

  /** How a lock stands. */
  LockState lock(String key) {
    return client
        .newUntypedWorkflowStub(LockWorkflow.idOf(key))
        .query(LockWorkflow.STATE, LockState.class);
  }

  /** {@code temporal workflow terminate}. */
  void terminate(String run) {
    client.newUntypedWorkflowStub(run).terminate("the lock storm");
  }

  /** {@code temporal workflow delete}; it is gone when this returns. */
  void delete(String run) {
    WorkflowExecution execution = WorkflowExecution.newBuilder().setWorkflowId(run).build();
    String namespace = client.getOptions().getNamespace();
    var _ =
        stubs
            .blockingStub()
            .deleteWorkflowExecution(
                DeleteWorkflowExecutionRequest.newBuilder()
                    .setNamespace(namespace)
                    .setWorkflowExecution(execution)
                    .build());
    boolean gone = Await.until(READY, () -> !known(run));
    if (!gone) {
      throw new AssertionError(run + " is still there though it was deleted");
    }
  }

  private boolean known(String run) {
    try {
      var _ = client.newUntypedWorkflowStub(run).describe();
      return true;
    } catch (WorkflowNotFoundException e) {
      return false;
    }
  }

  /** How a run ended; waits for that. */
  RunState end(String run) {
    CompletableFuture<RunOutcome> outcome =
        client.newUntypedWorkflowStub(run).getResultAsync(RunOutcome.class);
    if (!Await.whileProgressing(READY, ledger::turns, outcome::isDone)) {
      throw new AssertionError(run + " does not come to its end");
    }
    return Await.result(outcome).outcome();
  }

  /** The person who answers what this run asks. */
  Responder person(String run) {
    return person(run, new Plan.Manner(WayOn.RETRY, false));
  }

  /** How many runs show this state to who searches for it. */
  long count(RunState state) {
    return client
        .countWorkflows(RunTags.KEY.getName() + " = '" + RunTags.tag(state) + "'")
        .getCount();
  }

  Responder person(String run, Plan.Manner manner) {
    return new Responder(client, keys.signer(), ledger, run, manner);
  }

  /** Those who answer a run and its children. */
  People people(String run, Plan plan) {
    return new People(
        person(run, plan.manner()),
        plan.runs(run).stream()
            .filter(one -> !one.equals(run))
            .map(one -> person(one, plan.manner()))
            .toList());
  }

  /** What Temporal remembers of runs, and how it is set back. */
  Chronicle chronicle() {
    return new Chronicle(client, binary, port);
  }

  @Override
  public void close() {
    killWorkers();
    stubs.shutdownNow();
    server.close();
    ledger.close();
    journal.assertIntact();
  }
}
