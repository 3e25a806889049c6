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
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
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
