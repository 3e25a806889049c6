package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.locked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.pause.Frozen;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.run.memo.RunLine;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Runs that stand and go on, on a server: paused, frozen, behind one another at a lock. */
final class StandingRunsTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:standing";
  private static final String NEXT = "node-replace:prod-a:next";
  private static final PinnedRunbook CHANGES =
      SampleRunbooks.of(gatedGroup("act", action("cordon", "cordon"), action("drain", "drain")));
  private static final PinnedRunbook LOCKED =
      SampleRunbooks.of(
          group(
              "act", locked("nodes"), action("cordon", "cordon"), gated(action("drain", "drain"))));

  private void approve(String id) {
    RunView view = await(stub(id), v -> !v.open().approvals().isEmpty());
    DecisionRecord decision = approval(view, "click-" + id);
    assertThat(
            stub(id)
                .update(RunOperations.DECIDE, Answer.class, KEYS.signer().sign(decision))
                .counted())
        .isTrue();
  }

  private void order(WorkflowStub run, boolean paused) {
    run.signal(
        SwitchesWorkflow.SWITCHED,
        KEYS.signer()
            .sign(
                new SwitchRecord(
                    SwitchScope.RUN,
                    ID,
                    paused,
                    HANAKO,
                    "wait for the vendor",
                    "order-" + paused,
                    paused ? Instant.EPOCH : Instant.EPOCH.plusSeconds(1))));
  }

  private void assertDone(String id) {
    assertThat(stub(id).getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
  }

  @Test
  void aPausedRunTakesDecisionsAndGoesOnWhenItIsResumed() throws Exception {
    WorkflowStub run = start(CHANGES, ID, false);
    await(run, view -> !view.open().approvals().isEmpty());
    order(run, true);
    await(run, view -> view.state() == RunState.PAUSED);
    approve(ID);
    assertThat(handlers.acted).isEmpty();
    order(run, false);
    assertDone(ID);
    assertThat(handlers.acted).containsExactly("cordon", "drain");
    replays(ID);
  }

  @Test
  void aChangeThatMeetsAFreezeIsMadeWhenTheFreezeIsOver() throws Exception {
    Instant end = Instant.ofEpochMilli(temporal.currentTimeMillis()).plus(Duration.ofDays(2));
    Standstill frozen =
        new Standstill(
            Standstill.Kind.FREEZE,
            0,
            false,
            Optional.of(new Frozen("year-end", Optional.of(end), List.of("@sre"))));
    handlers.failOnce(
        "drain",
        RunbookError.FROZEN,
        new FailureDetails(
            RunbookError.FROZEN.id(),
            Text.unkeyed("year-end"),
            Optional.empty(),
            Optional.empty(),
            Optional.of(frozen)));
    WorkflowStub run = start(SampleRunbooks.of(action("drain", "drain")), ID, false);
    await(run, view -> view.state() == RunState.HELD);
    temporal.sleep(Duration.ofDays(2).plusMinutes(5));
    assertDone(ID);
    assertThat(handlers.acted).containsExactly("drain", "drain");
    replays(ID);
  }

  @Test
  void onlyTheHolderOfALockSaysInItsMemoThatItHoldsIt() {
    start(LOCKED, ID, false);
    RunView asks = await(stub(ID), view -> !view.open().approvals().isEmpty());
    start(LOCKED, NEXT, false);
    await(stub(NEXT), view -> view.open().locks().stream().anyMatch(lock -> lock.place() == 1));
    assertThat(line(ID)).hasValue(new RunLine(NowText.forLists(asks), List.of("prod-a/nodes")));
    assertThat(line(NEXT)).isEmpty();
  }

  @Test
  void aRunThatHasReleasedItsLockNoLongerNamesItInItsMemo() throws Exception {
    start(
        SampleRunbooks.of(
            group("act", locked("nodes"), gated(action("cordon", "cordon"))),
            gated(action("drain", "drain"))),
        ID,
        false);
    approve(ID);
    RunView asks =
        await(
            stub(ID),
            view -> view.open().approvals().stream().anyMatch(it -> it.gate().equals("drain")));
    RunLine released = new RunLine(NowText.forLists(asks), List.of());
    while (!line(ID).equals(Optional.of(released))) {
      Looks.pause();
    }
    replays(ID);
  }

  private Optional<RunLine> line(String id) {
    return Optional.ofNullable(
        stub(id).describe().<RunLine>getMemo(RunMemo.LINE, RunLine.class, RunLine.class));
  }

  @Test
  void aRunThatWaitsForALockGetsItFromTheOneBefore() throws Exception {
    start(LOCKED, ID, false);
    await(stub(ID), view -> !view.open().approvals().isEmpty());
    start(LOCKED, NEXT, false);
    await(stub(NEXT), view -> view.progress().now().contains("prod-a/nodes"));
    assertThat(handlers.acted).containsExactly("cordon");
    approve(ID);
    assertDone(ID);
    approve(NEXT);
    assertDone(NEXT);
    assertThat(handlers.acted).containsExactly("cordon", "drain", "cordon", "drain");
    replays(ID);
    replays(NEXT);
    replays(LockWorkflow.idOf("prod-a/nodes"));
  }
}
