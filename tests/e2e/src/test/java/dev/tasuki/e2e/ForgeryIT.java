package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.oneoff.OneOffBounds;
import dev.tasuki.protocol.oneoff.OneOffRunbook;
import dev.tasuki.protocol.oneoff.Proposer;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.standing.GrantRecord;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.standing.StandingWorkflow;
import io.temporal.activity.ActivityOptions;
import io.temporal.api.common.v1.Payload;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.RetryOptions;
import io.temporal.common.converter.EncodedValues;
import io.temporal.worker.WorkerFactory;
import io.temporal.workflow.DynamicWorkflow;
import io.temporal.workflow.Workflow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Straight at the Temporal frontend, as somebody who holds the namespace: whatever is forged there,
 * nothing changes at the fakes, and each attempt is on record. It is the day on which an upgraded
 * installation does not require proofs yet, so that the signatures alone must hold.
 */
final class ForgeryIT {
  private static final String FOREIGN = "foreign";

  private static final String ONE_OFF =
      """
      { who: [taro], targets: [prod-a], actions: [kubernetes.get, kubernetes.cordon], approvers: ["@sre-oncall"] }\
      """;

  @AutoClose private static Sandbox sandbox;

  @BeforeAll
  static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    sandbox =
        TestingTasuki.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder).withNodes(40));
    HistoryLines.use(sandbox, Instant.now().plus(Protections.INTRODUCTION), "history-1");
    sandbox.configure(settings ->
        settings.replace("\npolicy:\n", "\npolicy:\n  one-off: [%s]\n".formatted(ONE_OFF)));
    sandbox.startApplications();
  }

  private static ObjectNode tree(Payload stored) {
    Payload payload = ClearText.of(sandbox.configuration()).in(Payload.class, stored);
    return Json.read(payload.getData().toString(StandardCharsets.UTF_8), ObjectNode.class);
  }

  /** Its own words, with this id and under a key that nobody knows here. */
  private static ObjectNode resigned(ObjectNode input, String id) {
    ObjectNode forged = input.deepCopy();
    ((ObjectNode) forged.at("/start/body")).put("workflowId", id);
    ((ObjectNode) forged.path("start")).put("keyId", SigningKeys.make("mine").id());
    return forged;
  }

  private static void assertRecorded(String code, String run) {
    new WrittenBySandbox(sandbox).awaitLine("logs", code, run);
  }

  /** Starts it by the command line. */
  private static void start(Frontend temporal, String id, JsonNode input) {
    ProgramOutput said =
        temporal.temporal(
            input,
            "workflow",
            "start",
            "--type",
            "node-replace",
            "--task-queue",
            TaskQueues.DEFAULT,
            "--workflow-id",
            id);
    assertThat(said.code()).as(said.text()).isZero();
  }

  /** What became of one that was started so. */
  private static String started(Frontend temporal, String id, JsonNode input) {
    start(temporal, id, input);
    Throwable end =
        catchThrowable(
            () -> temporal.withKeys().newUntypedWorkflowStub(id).getResult(Object.class));
    return end == null || end.getCause() == null ? "" : String.valueOf(end.getCause().getMessage());
  }

  @Test
  void aStartThatTheStarterDidNotSignChangesNothing() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String genuine = recovery.alert();
    recovery.awaitApprovalRequest(genuine);
    try (Frontend temporal = new Frontend(sandbox)) {
      ObjectNode input = tree(temporal.startInput(genuine));

      String other = "node-replace:prod-a:forged" + UUID.randomUUID();
      ObjectNode parameters = input.deepCopy();
      ((ObjectNode) parameters.at("/start/body")).put("workflowId", other);
      ((ObjectNode) parameters.at("/start/body/parameters")).put("patience", "6s");
      assertThat(started(temporal, other, parameters)).contains("TSK321");
      assertRecorded("TSK321", other);

      String mine = "node-replace:prod-a:forged" + UUID.randomUUID();
      ObjectNode definition = resigned(input, mine);
      ((ObjectNode) definition.at("/runbook/definition")).put("title", "My own");
      assertThat(started(temporal, mine, definition)).containsAnyOf("TSK3", "definition");

      String known = "node-replace:prod-a:forged" + UUID.randomUUID();
      assertThat(started(temporal, known, resigned(input, known))).contains("TSK321");
      assertRecorded("TSK321", known);
    }
    recovery.assertUntouched();
    deny(recovery, genuine);
  }

  private static void deny(Recovery recovery, String run) {
    recovery.abort(run);
    recovery.awaitEnd(run);
  }

  @Test
  void aForgedDecisionChangesNothingOnEitherWay() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    OpenApproval request = recovery.awaitApprovalRequest(run).open().approvals().getFirst();
    try (Frontend temporal = new Frontend(sandbox)) {
      ObjectNode decision = forged(temporal, run, request);
      ProgramOutput update =
          temporal.temporal(
              decision, "workflow", "update", "execute", "--name", "decide", "--workflow-id", run);
      assertThat(update.code()).as(update.text()).isNotZero();
      assertThat(update.text()).contains("TSK321");
      ProgramOutput signal =
          temporal.temporal(
              decision, "workflow", "signal", "--name", "decideLater", "--workflow-id", run);
      assertThat(signal.code()).as(signal.text()).isZero();
      RunView noted =
          recovery.await(
              run, "notes the forged decision", view -> !view.progress().notes().isEmpty());
      assertThat(noted.progress().notes()).anyMatch(note -> note.contains("TSK321"));
      assertThat(noted.open().approvals().getFirst().approved()).isEmpty();
    }
    assertRecorded("TSK321", run);
    recovery.assertUntouched();
    deny(recovery, run);
  }

  private static ObjectNode forged(Frontend temporal, String run, OpenApproval request) {
    ObjectNode decision = Json.mapper().createObjectNode();
    ObjectNode body = decision.putObject("body");
    body.put("workflowId", run);
    body.put(
        "firstRunId",
        temporal
            .history(run)
            .getFirst()
            .getWorkflowExecutionStartedEventAttributes()
            .getFirstExecutionRunId());
    body.put("gate", request.gate());
    body.put("revision", request.revision());
    body.put("digest", request.digest());
    body.putObject("person").put("name", "hanako").putArray("groups").add("@sre-oncall");
    body.put("verdict", "approve");
    body.put("reason", "");
    body.put("clickId", UUID.randomUUID().toString());
    body.put("at", "2026-11-28T00:00:00Z");
    body.put("confirmation", "");
    body.put("breakGlass", false);
    decision.put("keyId", "demo");
    decision.put("signature", "AAAA");
    return decision;
  }

  /** The same start again is no forgery; but what was approved then is not approved now. */
  @Test
  void anOldDecisionDoesNotCountForALaterRunOfTheSameId() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.begin();
    recovery.assertReplacedOnce(recovery.awaitEnd(run));
    try (Frontend temporal = new Frontend(sandbox)) {
      temporal.awaitClosed(run);
      ObjectNode input = tree(temporal.startInput(run));
      ObjectNode old = tree(temporal.decision(run));
      long cordons = recovery.cordons();
      start(temporal, run, input);
      ProgramOutput update =
          temporal.temporal(
              old, "workflow", "update", "execute", "--name", "decide", "--workflow-id", run);
      assertThat(update.code()).as(update.text()).isNotZero();
      temporal.temporal(old, "workflow", "signal", "--name", "decideLater", "--workflow-id", run);
      // The node has gone, so that this second run refuses by itself; nothing is changed by it.
      RunView end = recovery.await(run, "ends", view -> view.state().ended());
      assertThat(end.state()).isEqualTo(RunState.REFUSED);
      assertThat(end.changes()).isEmpty();
      assertThat(recovery.cordons()).isEqualTo(cordons);
    }
  }

  /** Schedules one of our activities on our queue, with somebody's genuine input. */
  public static final class Thief implements DynamicWorkflow {
    @Override
    public Object execute(EncodedValues arguments) {
      String activity = arguments.get(0, String.class);
      return Workflow.newUntypedActivityStub(
              ActivityOptions.newBuilder()
                  .setTaskQueue(TaskQueues.DEFAULT)
                  .setStartToCloseTimeout(Duration.ofSeconds(30))
                  .setHeartbeatTimeout(Duration.ofSeconds(10))
                  .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(1).build())
                  .build())
          .execute(activity, Object.class, arguments.get(1, Object.class));
    }
  }

  @Test
  void anActivityThatAForeignWorkflowSchedulesDoesNothing() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.begin();
    recovery.assertReplacedOnce(recovery.awaitEnd(run));
    String target = Recovery.ofSomeNode(sandbox).node();
    int before = sandbox.kubernetes().effects().effects().size();
    try (Frontend temporal = new Frontend(sandbox)) {
      temporal.awaitClosed(run);
      WorkerFactory workers = WorkerFactory.newInstance(temporal.withKeys());
      workers.newWorker(FOREIGN).registerWorkflowImplementationTypes(Thief.class);
      workers.start();
      ObjectNode call = tree(temporal.activityInput(run, "kubernetes.cordon"));
      ((ObjectNode) call.path("input")).put("node", target);
      // Under a name of its own, and under that of the run whose words it uses.
      for (String id : new String[] {"thief-" + UUID.randomUUID(), run}) {
        WorkflowStub thief =
            temporal
                .withKeys()
                .newUntypedWorkflowStub(
                    "node-replace",
                    WorkflowOptions.newBuilder().setWorkflowId(id).setTaskQueue(FOREIGN).build());
        thief.start("kubernetes.cordon", call);
        Throwable end = catchThrowable(() -> thief.getResult(Object.class));
        assertThat(end).hasStackTraceContaining("TSK322");
        // The foreign worker shares the log, and writes the code there too.
        assertRecorded("ActionActivity TSK322", id);
      }
      workers.shutdownNow();
    }
    assertThat(sandbox.kubernetes().effects().effects()).hasSize(before);
  }

  @Test
  void aOneOffRunStartsOnlyAsItWasPlannedAndDoesNotWaitForTheLockOfAnother() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String stuck = recovery.alert();
    recovery.awaitApprovalRequest(stuck);
    Proposals taro = new Proposals(sandbox);
    OneOffRequest request =
        Proposals.of("kubectl get node %1$s\nkubectl cordon %1$s".formatted(recovery.node()));
    String password = "Vq7xk2Lm9Tz4Rb8Wc3Hn";

    assertThat(taro.post("one-off-plans", Proposals.of("mysql --password=" + password)).body())
        .contains("Line 1 seems to contain a secret")
        .doesNotContain(password);
    assertThat(taro.post("one-off-runs", request).body()).contains("plan first");
    assertThat(
            taro.post(
                    "one-off-runs",
                    Proposals.of("kubectl cordon other").confirmed(taro.plan(request)))
                .body())
        .contains("TSK305");
    String run = taro.start(request);
    assertThat(recovery.awaitApprovalRequest(run).open().approvals().getFirst().ask())
        .contains(stuck);
    recovery.assertUntouched();
    recovery.approve(run);

    assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.DONE);
    assertThat(recovery.cordons()).isOne();
    assertThat(taro.post("runs/" + run + "/rerun", Map.of()).body()).contains("has no runbook");
    assertThat(
            taro.plan(
                    Json.convert(
                        Map.of("commands", "kubectl cordon other", "after", run),
                        OneOffRequest.class))
                .reason())
        .isEqualTo(request.reason().orElseThrow());
    assertRecorded("refused", "seems to contain a secret");
    assertThat(Stream.of("logs", "journal").map(new WrittenBySandbox(sandbox)::textOf))
        .noneMatch(text -> text.contains(password));
    deny(recovery, stuck);
  }

  /** A starter whose policy allows more than the worker's, with the genuine key. */
  @Test
  void aSignedOneOffStepOutsideTheWorkersPolicyIsNotEvenPreviewed() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    TasukiConfiguration settings =
        ConfigurationReader.read(sandbox.configuration(), new TreeMap<>())
            .configuration()
            .orElseThrow();
    Target target = new TargetLookup(settings).find("prod-a").orElseThrow();
    Person taro = new Person(DemoPerson.TARO, List.of("@sre-oncall"));
    OneOffRule wider =
        new OneOffRule(
            List.of(taro.name()),
            List.of(target.name()),
            List.of("kubernetes.*"),
            List.of(),
            new TreeMap<>(),
            taro.groups(),
            false);
    PinnedRunbook runbook =
        OneOffRunbook.of(
                new OneOffBounds(List.of(wider), Map.of(), settings.catalogue()),
                Proposer.of(taro),
                target,
                "- { id: taint, kubernetes.taint-node: { node: %s, key: mine, effect: NoSchedule } }"
                    .formatted(recovery.node()),
                Locale.ENGLISH)
            .pin(List.of());
    String run = OneOff.ID + ":prod-a:outside234";
    StartRecord start =
        new StartRecord(
            run,
            runbook.digest(),
            new TreeMap<>(),
            target,
            taro,
            Mode.EXECUTE,
            "mine",
            Optional.empty(),
            Instant.now().truncatedTo(ChronoUnit.MILLIS));
    try (Frontend temporal = new Frontend(sandbox)) {
      Signed<StartRecord> signed = settings.keys().signer(Secrets.ofThisProcess()).sign(start);
      var _ =
          temporal
              .withKeys()
              .newUntypedWorkflowStub(
                  OneOff.ID,
                  WorkflowOptions.newBuilder()
                      .setWorkflowId(run)
                      .setTaskQueue(TaskQueues.DEFAULT)
                      .build())
              .start(
                  new RunInput(
                      signed,
                      runbook,
                      false,
                      Optional.of(RunTags.of(false, runbook.definition(), start, ""))));
    }
    RunView view =
        recovery.await(
            run,
            "is held or asks",
            it -> !it.open().held().isEmpty() || !it.open().approvals().isEmpty());
    assertThat(view.open().approvals()).isEmpty();
    assertThat(view.open().held().getFirst().why())
        .contains("kubernetes.taint-node", "policy.one-off");
    assertRecorded("TSK311", run);
    recovery.assertUntouched();
  }

  /**
   * Whoever takes the run's workflow task can schedule its own steps, but not before their time.
   */
  @Test
  void aOneOffRunNeitherReadsNorChangesBeforeItsApproval() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run =
        new Proposals(sandbox)
            .start("kubectl get node %1$s\nkubectl cordon %1$s".formatted(recovery.node()));
    recovery.awaitApprovalRequest(run);
    List<String> actions = List.of("kubernetes.get", "kubernetes.cordon");
    try (Frontend temporal = new Frontend(sandbox)) {
      sandbox.endApplications();
      temporal.interpret(
          run,
          actions.stream()
              .map(action ->
                  Map.entry(
                      action,
                      TasukiData.converter()
                          .toPayload(
                              tree(
                                  temporal.activityInput(run, ActionPhase.LOOK.activityOf(action))))
                          .orElseThrow()))
              .toList());
      sandbox.startApplications();
      actions.forEach(action ->
          new WrittenBySandbox(sandbox)
              .awaitLine("logs", "TSK323: " + action + " of run", run, "before its approval"));
      temporal.delete(run);
    }
    recovery.assertUntouched();
  }

  @Test
  void aStandingApprovalIsNeitherPlantedNorRequestedNorGrantedWithoutTheStarter() {
    Signer mine = SigningKeys.make("demo").signer();
    Person hanako = new Person("hanako", List.of("@sre-oncall"));
    StandingTerms terms =
        new StandingTerms(
            "node-replace",
            "sha256:0",
            "prod-a",
            "alert:main",
            new ValueBound.Anything(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Risk.DISRUPTIVE,
            List.of(),
            List.of(),
            5,
            3,
            Instant.now().plus(Duration.ofDays(1)),
            Optional.empty());
    StandingRecord request =
        new StandingRecord(
            "sa-forged",
            terms,
            new Person("taro", List.of()),
            "mine",
            Instant.now(),
            Optional.empty());
    StandingEvent asked = new StandingEvent.Requested(mine.sign(request));
    StandingEvent granted =
        new StandingEvent.Decided(
            mine.sign(
                new GrantRecord(
                    request.id(), request.digest(), 1, true, hanako, "", Instant.now())));
    StandingBoard planted =
        StandingBoard.EMPTY.after(asked, Instant.now()).after(granted, Instant.now());

    try (Frontend temporal = new Frontend(sandbox)) {
      String id = StandingWorkflow.TYPE;
      temporal
          .temporal(
              new StandingWorkflow.Kept(planted, Instant.EPOCH),
              "workflow",
              "start",
              "--type",
              id,
              "--task-queue",
              TaskQueues.DEFAULT,
              "--workflow-id",
              id)
          .ofSuccess();
      for (StandingEvent event : List.of(asked, granted)) {
        assertThat(
                temporal
                    .temporal(
                        event,
                        "workflow",
                        "update",
                        "execute",
                        "--name",
                        StandingWorkflow.APPLY,
                        "--workflow-id",
                        id)
                    .text())
            .contains("TSK321");
      }
      assertThat(
              temporal
                  .said("workflow", "query", "--name", StandingWorkflow.BOARD, "--workflow-id", id)
                  .ofSuccess())
          .doesNotContain(request.id());
    }
  }
}
