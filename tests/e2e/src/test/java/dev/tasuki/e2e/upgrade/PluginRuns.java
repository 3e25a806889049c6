package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The open runs of the example plug-in, as a release's SDK has built it.
 *
 * @param asking waits for its approval
 * @param interrupted has lost its worker between its change and the answer
 * @param halfUndone is held at an undo of two steps, of which the second has failed
 */
record PluginRuns(
    String asking,
    String interrupted,
    String halfUndone,
    SortedMap<HeldRollback, String> rollbacks) {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  /** Gives the team the release's own example, and runbooks that roll back. */
  static void install(TeamServers team, ReleasedBuild release, Path scratch) throws IOException {
    Path example = release.buildExamplePlugin(scratch, team.plugins().resolve("flags.jar"));
    Files.writeString(
        team.runbooks().resolve("flags-enable.yaml"),
        Files.readString(example.resolve("runbooks/flags-enable.yaml"))
            // The run must not end before it is undone.
            .replace("wait: 5m", "wait: 1h"));
    for (String name : List.of("flags-roll-back.yaml", "flags-undo-group.yaml")) {
      Files.writeString(team.runbooks().resolve(name), ResourceText.of(PluginRuns.class, name));
    }
  }

  /** Brings each run to its state, and kills the worker. */
  static PluginRuns begin(Sandbox sandbox, FlagService flags, ChildProcess worker) {
    Recovery hanako = Recovery.watching(sandbox);
    SortedMap<HeldRollback, String> rollbacks = new TreeMap<>();
    for (HeldRollback rollback : HeldRollback.values()) {
      rollbacks.put(rollback, rollback.start(sandbox, flags));
    }
    rollbacks.values().forEach(hanako::approve);
    rollbacks.forEach((rollback, run) -> rollback.awaitHold(sandbox, run));
    flags.fail("refused", true, FlagService.Fault.REFUSED);
    flags.fail("notice", true, FlagService.Fault.REFUSED);
    String halfUndone =
        ManualStart.withoutTarget(sandbox, "flags-undo-group", Map.of(), "a rollout");
    hanako.approve(halfUndone);
    var _ = hanako.await(halfUndone, "is held", view -> view.state() == RunState.HELD);
    assertThat(flags.history("banner")).isEqualTo("on off");
    String asking = enable(sandbox, "search");
    assertThat(hanako.awaitApprovalRequest(asking).open().approvals()).isNotEmpty();
    return new PluginRuns(
        asking, interrupt(sandbox, flags, "checkout", worker), halfUndone, rollbacks);
  }

  /** Starts a run, and kills the worker when the service has made the change. */
  static String interrupt(Sandbox sandbox, FlagService flags, String flag, ChildProcess worker) {
    flags.fail(flag, true, FlagService.Fault.HANGS);
    String run = enable(sandbox, flag);
    Recovery.watching(sandbox).approve(run);
    assertThat(Await.until(PATIENCE, () -> !flags.history(flag).isEmpty())).isTrue();
    worker.kill();
    return run;
  }

  private static String enable(Sandbox sandbox, String flag) {
    return ManualStart.withoutTarget(sandbox, "flags-enable", Map.of("flag", flag), "a rollout");
  }

  /** Users answer everything, and each run comes to its end. */
  void finish(Sandbox sandbox, FlagService flags) {
    Recovery.watching(sandbox).approve(asking);
    rollbacks.forEach((rollback, run) -> rollback.answer(sandbox, flags, run));
    rollbacks.forEach((rollback, run) -> rollback.assertEnded(sandbox, flags, run));
    finishTheUndoOfTwoSteps(sandbox, flags);
    verifyAndUndo(sandbox, flags, "search", asking);
    verifyAndUndo(sandbox, flags, "checkout", interrupted);
  }

  /** A retry must not repeat the first step. The rules of 0.5.0 would, so it is refused there. */
  private void finishTheUndoOfTwoSteps(Sandbox sandbox, FlagService flags) {
    Recovery runs = Recovery.watching(sandbox);
    TeamRequests hanako = new TeamRequests(sandbox);
    HeldStep held =
        runs.await(halfUndone, "is held", view -> view.state() == RunState.HELD)
            .open()
            .held()
            .getFirst();
    flags.colleagueTurnsOn("banner");
    StarterApi.Answer retry = hanako.order(halfUndone, held, WayOn.RETRY);
    if (retry.status() != 200) {
      assertThat(retry.body()).contains(RunbookError.NOT_HELD.id());
      Recovery.done(hanako.order(halfUndone, held, WayOn.DONE));
    }
    assertThat(runs.awaitEnd(halfUndone).state()).isEqualTo(RunState.FAILED);
    assertThat(flags.history("banner")).isEqualTo("on off colleague");
  }

  static void verifyAndUndo(Sandbox sandbox, FlagService flags, String flag, String run) {
    Recovery hanako = Recovery.watching(sandbox);
    var _ =
        hanako.await(
            run,
            "has verified its change",
            view ->
                view.steps().stream()
                    .anyMatch(it -> it.path().equals("verify") && it.state() == StepState.DONE));
    hanako.abort(run);
    assertThat(hanako.awaitEnd(run).state()).isEqualTo(RunState.ABORTED);
    assertThat(flags.history(flag)).isEqualTo("on off");
  }
}
