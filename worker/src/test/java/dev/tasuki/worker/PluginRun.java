package dev.tasuki.worker;

import dev.tasuki.activities.dispatch.ActionActivity;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.Switches;
import dev.tasuki.activities.trust.Trust;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.CurrentDetails;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.RunWatcher;
import dev.tasuki.workflows.run.RunbookWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityInfo;
import io.temporal.activity.DynamicActivity;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * One run with the real workflow, dispatch and trust, on a worker whose plug-in can be replaced.
 */
final class PluginRun implements AutoCloseable {
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");
  private static final Target TARGET =
      new Target("prod-a", "cluster", "prod", "eu-west-1", "production", "@sre");
  private static final GatePolicy POLICY =
      new GatePolicy(List.of(List.of("@sre")), Duration.ofHours(1), Duration.ofHours(1));
  private static final String ID = "flip:prod-a:1";

  final FlagPlugin plugin = new FlagPlugin();
  final List<JournalEntry> entries = new CopyOnWriteArrayList<>();
  final List<Switches.Change> checkedChanges = new CopyOnWriteArrayList<>();

  /** The steps of the runbooks that the run can call, by name. */
  final Map<String, String> children = new TreeMap<>();

  /** The same for blocks. */
  final Map<String, String> blocks = new TreeMap<>();

  /** Why the worker could not load the actions that are not installed. */
  volatile Optional<Text> whyUnusable = Optional.empty();

  private final TestWorkflowEnvironment temporal;
  private final WorkflowStub run;
  private volatile List<DeclaredAction> installed = List.of();

  private final Journal journal =
      new Journal() {
        @Override
        public void append(List<JournalEntry> more) {
          entries.addAll(more);
        }

        @Override
        public CompletableFuture<Void> report(JournalEntry entry) {
          entries.add(entry);
          return CompletableFuture.allOf();
        }
      };

  PluginRun() {
    TestEnvironmentOptions.Builder options =
        TestEnvironmentOptions.newBuilder()
            .setWorkflowClientOptions(
                WorkflowClientOptions.newBuilder().setDataConverter(TasukiData.converter()).build())
            .setWorkerFactoryOptions(
                WorkerFactoryOptions.newBuilder()
                    .setShutdownCheckInterval(Duration.ofMillis(1))
                    .build());
    RunAttributes.ALL.forEach(
        key -> options.registerSearchAttribute(key.getName(), key.getValueType()));
    temporal = TestWorkflowEnvironment.newInstance(options.build());
    Worker worker =
        temporal.newWorker(
            TaskQueues.DEFAULT,
            WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(60_000).build());
    RunbookWorkflow.register(
        worker, KEYS.verifier(), RunWatcher.NOBODY, Journal.NONE, false, CurrentDetails.PLAIN);
    worker.registerActivitiesImplementations(
        (DynamicActivity)
            arguments -> {
              awaitTurnOfPreview();
              return dispatch().execute(arguments);
            });
    temporal.start();
    run =
        temporal
            .getWorkflowClient()
            .newUntypedWorkflowStub(
                "flip",
                WorkflowOptions.newBuilder()
                    .setWorkflowId(ID)
                    .setTaskQueue(TaskQueues.DEFAULT)
                    .setWorkflowTaskTimeout(Duration.ofMinutes(1))
                    .build());
  }

  /**
   * A failed preview cancels the other calls of its gate. If one of them is answered meanwhile, the
   * test server refuses the cancellation for ever, while a real server takes it. So previews come
   * last, and one at a time.
   */
  private void awaitTurnOfPreview() {
    ActivityInfo own = Activity.getExecutionContext().getInfo();
    if (!isPreview(own.getActivityType())) {
      return;
    }
    WorkflowStub caller = temporal.getWorkflowClient().newUntypedWorkflowStub(own.getWorkflowId());
    while (caller.describe().getRawDescription().getPendingActivitiesList().stream()
        .anyMatch(it ->
            !isPreview(it.getActivityType().getName())
                || it.getActivityId().compareTo(own.getActivityId()) < 0)) {
      Thread.onSpinWait();
    }
    // A query is answered only when the run has dealt with the earlier answers.
    var _ = caller.query(RunOperations.VIEW, RunView.class);
  }

  private static boolean isPreview(String activity) {
    return Set.of(ActionPhase.LOOK, ActionPhase.IDENTIFY).contains(ActionPhase.of(activity));
  }

  private ActionActivity dispatch() {
    return new ActionActivity(
        new HandlerList(installed.stream().map(plugin::handler).toList(), Set.of())
            .withPlugins(List.of(), _ -> whyUnusable),
        List.of(EngineActivity.of(ActivityNames.GATE_POLICY, GateRequest.class, _ -> POLICY)),
        new Trust(
            KEYS.verifier(),
            new TemporalHistories(temporal.getWorkflowClient()),
            _ -> POLICY,
            (signed, _, _, _) -> Optional.of(signed),
            Optional.empty(),
            _ -> Optional.of(TARGET),
            _ -> Optional.empty(),
            (_, _, _, _, _) -> {},
            TaskQueues.DEFAULT,
            this::now),
        checkedChanges::add,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        journal);
  }

  private Instant now() {
    return Instant.ofEpochMilli(temporal.currentTimeMillis());
  }

  void install(List<DeclaredAction> actions) {
    installed = actions;
  }

  void start(List<DeclaredAction> actions, String steps) {
    install(actions);
    startPinning(actions, steps);
  }

  /** Starts the run with the starter's version of the plug-in, whatever the worker has. */
  void startPinning(List<DeclaredAction> actions, String steps) {
    Catalogue catalogue = StandardCatalogue.get();
    for (DeclaredAction action : actions) {
      catalogue = catalogue.with(action.contract());
    }
    List<SourceText> files = new ArrayList<>(List.of(source("flip", steps)));
    children.forEach((name, theirs) -> files.add(source(name, theirs)));
    blocks.forEach((name, theirs) ->
        files.add(
            new SourceText(name + ".yaml", "block: " + name + "\ntitle: Flip\nsteps:\n" + theirs)));
    FilesChecker.Checked checked = FilesChecker.check(List.of(files), catalogue);
    PinnedRunbook runbook =
        Optional.ofNullable(checked.runbooks().get("flip"))
            .orElseThrow(() -> new AssertionError(checked.problems()))
            .pin();
    StartRecord start =
        new StartRecord(
            ID,
            runbook.digest(),
            new TreeMap<>(),
            TARGET,
            person("ichiro"),
            Mode.EXECUTE,
            "a test",
            Optional.empty(),
            now());
    run.start(new RunInput(KEYS.signer().sign(start), runbook, false, Optional.empty()));
  }

  private static SourceText source(String name, String steps) {
    String head = "\ntitle: Flip\ncategory: pod\nowner: '@sre'\ntarget: cluster\nsteps:\n";
    return new SourceText(name + ".yaml", "runbook: " + name + head + steps);
  }

  /** Waits until the run has ended or needs a user, and skips the time in which it settles. */
  RunView atRest() {
    while (true) {
      RunView view = view();
      if (view.state().ended()
          || !view.open().approvals().isEmpty()
          || !view.open().held().isEmpty()) {
        return view;
      }
      temporal.sleep(Duration.ofMillis(200));
    }
  }

  private RunView view() {
    return run.query(RunOperations.VIEW, RunView.class);
  }

  OpenApproval request() {
    RunView view = atRest();
    return view.open().approvals().stream()
        .findFirst()
        .orElseThrow(() -> new AssertionError(view.progress() + " " + view.open()));
  }

  HeldStep held() {
    RunView view = atRest();
    return view.open().held().stream()
        .findFirst()
        .orElseThrow(() -> new AssertionError(view.progress() + " " + view.open()));
  }

  void decide(Verdict verdict) {
    OpenApproval request = request();
    run.update(
        RunOperations.DECIDE,
        Object.class,
        KEYS.signer()
            .sign(
                new DecisionRecord(
                    ID,
                    view().start().firstRunId(),
                    request.gate(),
                    request.revision(),
                    request.digest(),
                    person("hanako"),
                    verdict,
                    "checked",
                    UUID.randomUUID().toString(),
                    now())));
  }

  void approve() {
    decide(Verdict.APPROVE);
  }

  void order(WayOn way) {
    order(way, Map.of());
  }

  void order(WayOn way, Map<String, Object> fields) {
    HeldStep held = held();
    command(held.path(), held.revision(), way, fields);
  }

  void abortWithUndo() {
    command("", 0, WayOn.ABORT, Map.of());
  }

  private void command(String step, int revision, WayOn way, Map<String, Object> fields) {
    run.update(
        RunOperations.COMMAND,
        Object.class,
        KEYS.signer()
            .sign(
                new CommandRecord(
                    ID,
                    view().start().firstRunId(),
                    step,
                    revision,
                    way,
                    step.isEmpty(),
                    person("taro"),
                    "checked",
                    UUID.randomUUID().toString(),
                    now(),
                    new TreeMap<>(fields),
                    way == WayOn.DONE ? "TICKET-1" : "")));
  }

  private static Person person(String name) {
    return new Person(name, List.of("@sre"));
  }

  @Override
  public void close() {
    temporal.close();
  }
}
