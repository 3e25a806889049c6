package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.ResetReapplyExcludeType;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.workflowservice.v1.DeleteWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.api.workflowservice.v1.ResetWorkflowExecutionRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs of the manual's runbook, whose workflow is aborted, deleted, moved or forgotten. */
@OnlyInLongSuite
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(LongSuite.TEMPORAL)
final class InterruptedWorkflowsIT {
  private static final String DRAINED = "{\"moved\": 3, \"batch\": \"b7\"}";

  private Sandbox sandbox;
  private Recovery runs;
  private WorkflowServiceStubs stubs;
  private TeamWorker team;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    String[] page =
        Files.readString(TestingTasuki.home().resolve("docs/write/workflows.md"))
            .split("```(yaml)?\n", -1);
    sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")));
    Files.writeString(
        OwnRunbook.runbooksIn(folder, sandbox).resolve("drain-queue.yaml"),
        page[3].replace("@sre", "@sre-oncall"));
    sandbox.configure(yaml -> yaml + "console: { enabled: true }\n" + page[1]);
    sandbox.startApplications();
    runs = Recovery.watching(sandbox);
    stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setTarget(sandbox.temporalAddress())
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .build());
    TeamWorker.register(stubs.blockingStub(), "billing");
    team = new TeamWorker(stubs.blockingStub(), "billing", "ops");
  }

  @AfterAll
  void stop() {
    sandbox.close();
    stubs.shutdownNow();
  }

  private String ask(String queue) {
    String run = ManualStart.execute(sandbox, "drain-queue", Map.of("queue", queue), "it is stuck");
    var _ = runs.awaitApprovalRequest(run);
    return run;
  }

  /** Returns the link to the started workflow. */
  private String approve(String run) {
    runs.approve(run);
    return runs.await(
            run, "starts its workflow", view -> view.steps().getFirst().link().isPresent())
        .steps()
        .getFirst()
        .link()
        .orElseThrow();
  }

  private HeldStep held(String run, String why) {
    HeldStep held =
        runs.await(run, "is held", view -> !view.open().held().isEmpty()).open().held().getFirst();
    assertThat(held.why()).contains(why);
    assertThat(held.unknown()).isTrue();
    return held;
  }

  private void retry(String run, String why) {
    Recovery.done(runs.order(run, DemoPerson.HANAKO, held(run, why), WayOn.RETRY));
  }

  @Test
  void anAbortWaitsForAWorkflowThatIgnoresItAndUndoesItWithItsOutputs() {
    String run = ask("aborted");
    String link = approve(run);
    runs.abort(run);
    var _ =
        runs.await(
            run, "cancels", view -> view.steps().getFirst().detail().contains("its cancellation"));
    Visitor reader = Visitor.signedIn(sandbox.starterUrl(), sandbox.person(DemoPerson.HANAKO));
    assertThat(reader.get(ConsoleLinks.runPath(run)).html()).contains("href=\"" + link);
    assertThat(team.complete(DRAINED))
        .anyMatch(HistoryEvent::hasWorkflowExecutionCancelRequestedEventAttributes);
    assertThat(team.complete("null").getFirst()).asString().contains("RefillQueue", "b7");
    assertThat(runs.awaitEnd(run).state()).isEqualTo(RunState.ABORTED);
    assertThat(new Cli(sandbox, DemoPerson.HANAKO).show(run)).contains(link);
  }

  @Test
  void aRunThatIsResetAttachesToItsWorkflow() {
    String run = ask("reset");
    WorkflowExecution execution = WorkflowExecution.newBuilder().setWorkflowId(run).build();
    long beforeApproval =
        stubs
            .blockingStub()
            .getWorkflowExecutionHistory(
                GetWorkflowExecutionHistoryRequest.newBuilder()
                    .setNamespace("default")
                    .setExecution(execution)
                    .build())
            .getHistory()
            .getEventsList()
            .stream()
            .filter(HistoryEvent::hasWorkflowTaskCompletedEventAttributes)
            .toList()
            .getLast()
            .getEventId();
    String link = approve(run);
    var _ =
        stubs
            .blockingStub()
            .resetWorkflowExecution(
                ResetWorkflowExecutionRequest.newBuilder()
                    .setNamespace("default")
                    .setWorkflowExecution(execution)
                    .setRequestId(UUID.randomUUID().toString())
                    .setReason("a mistake")
                    .setWorkflowTaskFinishEventId(beforeApproval)
                    .addResetReapplyExcludeTypes(
                        ResetReapplyExcludeType.RESET_REAPPLY_EXCLUDE_TYPE_UPDATE)
                    .addResetReapplyExcludeTypes(
                        ResetReapplyExcludeType.RESET_REAPPLY_EXCLUDE_TYPE_SIGNAL)
                    .build());
    runs.approve(run);
    retry(run, "still running");
    team.complete(DRAINED);
    assertThat(approve(run)).isEqualTo(link);
    assertThat(runs.awaitEnd(run).state()).isEqualTo(RunState.DONE);
  }

  @Test
  void aDeletedWorkflowIsAskedAbout() {
    String run = ask("deleted");
    String id = approve(run).replaceFirst(".*/", "");
    sandbox.killWorker();
    team.complete(DRAINED);
    WorkflowExecution execution = WorkflowExecution.newBuilder().setWorkflowId(id).build();
    var _ =
        stubs
            .blockingStub()
            .deleteWorkflowExecution(
                DeleteWorkflowExecutionRequest.newBuilder()
                    .setNamespace("billing")
                    .setWorkflowExecution(execution)
                    .build());
    assertThat(Await.until(Duration.ofMinutes(5), () -> isGone(execution))).isTrue();
    sandbox.startWorker();
    var _ = held(run, "no longer has it");
  }

  private boolean isGone(WorkflowExecution execution) {
    try {
      var _ =
          stubs
              .blockingStub()
              .describeWorkflowExecution(
                  DescribeWorkflowExecutionRequest.newBuilder()
                      .setNamespace("billing")
                      .setExecution(execution)
                      .build());
      return false;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode() == Status.Code.NOT_FOUND;
    }
  }

  @Test
  void anotherNamespaceVoidsAnApprovalAndIsNotSearched() throws IOException {
    TeamWorker.register(stubs.blockingStub(), "elsewhere");
    String running = ask("running");
    var _ = approve(running);
    String waiting = ask("waiting");
    move("billing", "elsewhere");
    runs.approve(waiting);
    var _ =
        runs.await(
            waiting,
            "asks again",
            view -> Json.write(view.open().approvals()).contains("elsewhere"));
    var _ = held(running, "restore the declaration");
    move("elsewhere", "billing");
    team.complete(DRAINED);
    retry(running, "restore the declaration");
    assertThat(runs.awaitEnd(running).state()).isEqualTo(RunState.DONE);
  }

  private void move(String from, String to) throws IOException {
    sandbox.killWorker();
    sandbox.configure(yaml -> yaml.replace("namespace: " + from, "namespace: " + to));
    sandbox.startWorker();
  }
}
