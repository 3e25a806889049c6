package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.JournalledSwitches;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a pause promises, counted at fakes that survive. */
@WithSandbox
final class PauseIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  private static StarterApi.Answer turn(
      Sandbox sandbox, String person, String action, Optional<String> target) {
    return sandbox
        .api()
        .post(
            "/api/v1/switches",
            sandbox.person(person),
            Json.write(
                new SwitchRequest(
                    action,
                    Optional.empty(),
                    target,
                    target.isEmpty(),
                    "something is wrong",
                    UUID.randomUUID().toString())));
  }

  private static boolean resumeIsCopied(Sandbox sandbox) {
    TasukiConfiguration configuration =
        ConfigurationReader.read(sandbox.configuration(), new TreeMap<>())
            .configuration()
            .orElseThrow();
    return JournalledSwitches.of(
            configuration, Secrets.of(Map.of()), Journal.NONE, InstantSource.system())
        .read()
        .board()
        .filter(board ->
            board.paused().stream()
                .map(Pause::name)
                .toList()
                .equals(List.of(sandbox.clusterName())))
        .isPresent();
  }

  private static void awaitPaused(Recovery recovery, String run) {
    recovery.await(run, "is paused", view -> view.state() == RunState.PAUSED);
  }

  @Test
  void aPauseStopsADrainAndSurvivesTheWorkerAndEachChangeHappensOnce(Sandbox sandbox) {
    sandbox.startAsProcess(Application.WORKER);

    Optional<String> target = Optional.of(sandbox.clusterName());
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    Barrier evicted = recovery.holdEviction(Moment.AFTER_EFFECT);
    String run = recovery.begin();
    evicted.awaitReached(PATIENCE);
    Recovery.done(turn(sandbox, "hanako", "pause", target));
    sandbox.killWorker();
    evicted.drop();
    sandbox.startAsProcess(Application.WORKER);
    awaitPaused(recovery, run);
    sandbox.killWorker();
    sandbox.startWorker();
    // Whoever asks now was begun after the pause, and has answered at least this once.
    awaitPaused(recovery, run);
    assertThat(recovery.evictions()).hasSize(1);
    assertThat(recovery.terminations()).isZero();
    Recovery.done(turn(sandbox, "taro", "resume", target));
    recovery.assertReplacedOnce(recovery.awaitEnd(run));
    assertThat(sandbox.kubernetes().effects().repeated()).isEmpty();
  }

  @Test
  void aCancellationInTemporalPausesADrainAndErasesNoLock(Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.beginBlocked();
    try (Frontend temporal = new Frontend(sandbox)) {
      RunView before = recovery.await(run, "has a lock", it -> !it.open().locks().isEmpty());
      List<String> others =
          List.of(SwitchesWorkflow.ID, LockWorkflow.idOf(before.open().locks().getFirst().key()));
      others.forEach(id -> temporal.client().newUntypedWorkflowStub(id).cancel());
      temporal.client().newUntypedWorkflowStub(run).cancel();

      RunView held =
          recovery.await(
              run,
              "has stopped its drain",
              it -> it.steps().stream().anyMatch(step -> step.detail().contains("is paused by")));
      sandbox.allowEvictions();

      assertThat(held.open().held()).map(HeldStep::path).containsExactly(HeldStep.CANCELLATION);
      assertThat(recovery.evictions()).isEmpty();
      assertThat(others)
          .map(id -> temporal.client().newUntypedWorkflowStub(id).describe().getStatus())
          .containsOnly(WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING);
    }
    assertThat(new Cli(sandbox, "taro").say("retry", run)).contains("has let the run go on");
    recovery.assertReplacedOnce(recovery.awaitEnd(run));
  }

  @Test
  void theKillSwitchStopsADrainUntilTwoResumeAndAPauseOutlivesItsWorkflow(Sandbox sandbox) {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.beginBlocked();
    Recovery.done(turn(sandbox, "hanako", "pause", Optional.empty()));
    awaitPaused(recovery, run);
    sandbox.allowEvictions();
    Recovery.done(turn(sandbox, "hanako", "resume", Optional.empty()));
    assertThat(turn(sandbox, "hanako", "resume", Optional.empty()).body()).contains("TSK316");
    assertThat(recovery.evictions()).isEmpty();
    awaitPaused(recovery, run);
    Optional<String> target = Optional.of(sandbox.clusterName());
    Recovery.done(turn(sandbox, "hanako", "pause", target));
    Recovery.done(turn(sandbox, "taro", "resume", Optional.empty()));
    // The journal has the last resume only once a worker has copied it.
    assertThat(Await.until(PATIENCE, () -> resumeIsCopied(sandbox))).isTrue();
    awaitPaused(recovery, run);
    try (Frontend temporal = new Frontend(sandbox)) {
      temporal.client().newUntypedWorkflowStub(SwitchesWorkflow.ID).terminate("by mistake");
    }
    assertThat(recovery.evictions()).isEmpty();
    Recovery.done(turn(sandbox, "taro", "resume", target));
    recovery.assertReplacedOnce(recovery.awaitEnd(run));
  }
}
