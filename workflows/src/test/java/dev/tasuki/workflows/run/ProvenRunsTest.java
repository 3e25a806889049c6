package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.RefusalLines;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.interpreter.Copy;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.payload.TasukiData;
import io.temporal.activity.Activity;
import io.temporal.api.workflowservice.v1.RespondActivityTaskCompletedRequest;
import io.temporal.client.ActivityCompletionClient;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.failure.ApplicationFailure;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs under a history key, and a client of the same server that has none. */
final class ProvenRunsTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:proven";
  private static final Instant BEGIN = Instant.parse("2026-11-22T09:00:00Z");
  private static final HistoryKey KEY =
      new HistoryKey("test", "A".repeat(43) + "=", Optional.empty());
  private static final Path RESOURCES =
      Path.of(System.getProperty("basedir", "."), "src/test/resources");
  private static final PinnedRunbook GATED =
      SampleRunbooks.of(
          action("fleet", "look"),
          gatedGroup("act", action("cordon", "cordon"), action("drain", "drain")));

  private final Queue<String> refused = new ConcurrentLinkedQueue<>();

  ProvenRunsTest() {
    temporal.close();
    temporal = requiredFrom(BEGIN);
  }

  private TestWorkflowEnvironment requiredFrom(Instant time) {
    HistoryProtection protection =
        new HistoryProtection(
            Optional.of(new HistoryKeys(KEY, List.of(KEY), Optional.of(time))),
            Optional.empty(),
            InstantSource.fixed(BEGIN),
            (_, why) -> refused.add(String.valueOf(why.getMessage()).split("\"", -1)[1]));
    return environment(
        TestEnvironmentOptions.newBuilder()
            .setInitialTime(BEGIN)
            .setWorkflowClientOptions(protection.clientOptions().build())
            .setWorkerFactoryOptions(
                InProcessTemporal.workers()
                    .setWorkerInterceptors(protection.workerInterceptors())
                    .build()));
  }

  private WorkflowClient stranger() {
    return WorkflowClient.newInstance(
        temporal.getWorkflowServiceStubs(),
        WorkflowClientOptions.newBuilder()
            .setNamespace(temporal.getNamespace())
            .setDataConverter(TasukiData.converter())
            .build());
  }

  private WorkflowExecutionHistory history() {
    return temporal.getWorkflowClient().fetchHistory(ID);
  }

  private static void approve(WorkflowStub run) {
    send(
        run,
        KEYS.signer()
            .sign(approval(await(run, view -> !view.open().approvals().isEmpty()), "click")),
        "click");
  }

  @Test
  void signalsWithoutAProofAreNotHeardAndTheHistoryShowsNothing() throws Exception {
    handlers.failOnce("drain", RunbookError.NOT_ALLOWED);
    WorkflowStub run = start(GATED, ID, true);
    stranger().newUntypedWorkflowStub(ID).signal(RunOperations.LEAVE, "go");
    stranger().newUntypedWorkflowStub(ID).signal(SwitchesWorkflow.LIFTED);
    approve(run);

    assertThat(await(run, view -> view.state() == RunState.HELD).progress().wrong())
        .contains("it said so");
    assertThat(handlers.acted).containsExactly("fleet", "cordon", "drain");
    assertThat(history().getEvents().toString())
        .doesNotContain("hanako", "it is ill", "it said so", "evicts 7 pods");
    replayAndClose(history(), requiredFrom(BEGIN));
    assertThat(refused).containsExactly("value String", "signal switchLifted");
    Optional.ofNullable(System.getProperty("tasuki.proven-histories"))
        .ifPresent(folder -> new Histories(Path.of(folder)).write("format-1", history()));
  }

  @Test
  void aRefusalReachesItsCallerInWordsThoughHistoriesAreEncrypted() {
    WorkflowStub run = start(GATED, ID, false);
    RunView asking = await(run, view -> !view.open().approvals().isEmpty());
    assertThatThrownBy(() -> send(run, Signed.unsigned(approval(asking, "click")), "click"))
        .cause()
        .isInstanceOfSatisfying(
            ApplicationFailure.class,
            why ->
                assertThat(why.getOriginalMessage())
                    .startsWith(RunbookError.SIGNATURE_REFUSED.id() + ": "));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theDifferencesOfAStaleApprovalReachItsCallerAsData(boolean withKey) {
    if (!withKey) {
      temporal.close();
      temporal = environment(600);
      work();
    }
    WorkflowStub run = start(GATED, ID, false);
    DecisionRecord seen = approval(await(run, view -> !view.open().approvals().isEmpty()), "click");
    DecisionRecord stale = Copy.of(seen).with("revision", 7).with("digest", "sha256:0").result();
    assertThatThrownBy(() -> send(run, KEYS.signer().sign(stale), "click"))
        .cause()
        .isInstanceOfSatisfying(
            ApplicationFailure.class,
            why -> {
              Text text = why.getDetails().get(Text.class);
              assertThat(why.getOriginalMessage())
                  .isEqualTo(RunbookError.QUESTION_CHANGED.id() + ": " + text.english());
              assertThat(RefusalLines.of(text).get(1).in(Locale.JAPANESE))
                  .startsWith("変更後: 依頼内容 = ");
            });
  }

  /** Breaks if the format changes, or how calls are counted. */
  @Test
  void aHistoryThatAnEarlierBuildEncryptedReplays() throws Exception {
    replayAndClose(
        new Histories(RESOURCES.resolve("proven-histories")).read("format-1"), requiredFrom(BEGIN));
  }

  @Test
  void aHistoryOfTheFirstReleaseReplaysOnlyIfProofsWereRequiredLater() throws Exception {
    WorkflowExecutionHistory old =
        new Histories(RESOURCES.resolve("histories"))
            .read("WholeLanguageTest.everyKindOfStepRunsAndItsHistoriesReplay.1.first-release");

    replayAndClose(
        old,
        requiredFrom(Instant.ofEpochSecond(old.getLastEvent().getEventTime().getSeconds() + 1)));
    assertThatThrownBy(() -> replayAndClose(old, requiredFrom(Instant.EPOCH)))
        .hasStackTraceContaining("TMPRL1100");
  }

  @ParameterizedTest
  @ValueSource(strings = {"made up", "empty", "of another call", "a failure"})
  void anAnswerThatTheWorkerDidNotGiveIsALostAnswer(String kind) {
    handlers.meanwhile(
        "look",
        () -> {
          if (handlers.acted.size() == 2) {
            answerAsStranger(kind, Activity.getExecutionContext().getTaskToken());
          }
        });
    WorkflowStub run =
        start(
            SampleRunbooks.of(
                action("one", "look"), action("two", "look"), action("cordon", "cordon")),
            ID,
            false);

    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.acted).containsExactly("one", "two", "two", "cordon");
    assertThat(refused).hasSize(1);
  }

  private void answerAsStranger(String kind, byte[] token) {
    ActivityCompletionClient client = stranger().newActivityCompletionClient();
    RespondActivityTaskCompletedRequest.Builder answer =
        RespondActivityTaskCompletedRequest.newBuilder()
            .setNamespace(temporal.getNamespace())
            .setTaskToken(ByteString.copyFrom(token));
    switch (kind) {
      case "made up" -> client.complete(token, new ActionAnswer(new TreeMap<>(), false));
      case "a failure" ->
          client.completeExceptionally(
              token,
              ApplicationFailure.newNonRetryableFailure("no", RunbookError.NOT_ALLOWED.id()));
      default -> {
        history().getEvents().stream()
            .filter(
                event -> !kind.equals("empty") && event.hasActivityTaskCompletedEventAttributes())
            .forEach(event ->
                answer.setResult(event.getActivityTaskCompletedEventAttributes().getResult()));
        var _ =
            temporal
                .getWorkflowServiceStubs()
                .blockingStub()
                .respondActivityTaskCompleted(answer.build());
      }
    }
  }

  @Test
  void aHistoryThatIsOlderThanItsSignedStartCallsNoHandler() {
    StartRecord later =
        Copy.of(record(GATED, ID)).with("at", BEGIN.plus(Duration.ofHours(1))).result();
    start(ID, new RunInput(KEYS.signer().sign(later), GATED, false, Optional.empty()));

    while (refused.isEmpty() && handlers.acted.isEmpty()) {
      Looks.pause();
    }
    assertThat(handlers.acted).isEmpty();
  }
}
