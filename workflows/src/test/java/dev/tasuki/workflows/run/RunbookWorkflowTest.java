package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.finish;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.run.memo.Waiting.What.HOLD;
import static dev.tasuki.workflows.run.memo.Waiting.What.MESSAGE;
import static dev.tasuki.workflows.run.memo.Waiting.What.QUESTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.TimeLimit;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.Copy;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import dev.tasuki.workflows.interpreter.SampleSteps;
import dev.tasuki.workflows.run.memo.RunMemo;
import dev.tasuki.workflows.run.memo.Waiting;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RunbookWorkflowTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:7f3ak29q5d";
  private static final PinnedRunbook REPLACE =
      SampleRunbooks.of(
          action("fleet", "look"),
          gatedGroup("act", action("cordon", "cordon"), action("drain", "drain")));

  /** Stays open after its first approval, so that a repeated decision still finds the run. */
  private static final PinnedRunbook ASKS_TWICE =
      SampleRunbooks.of(
          gatedGroup("act", action("cordon", "cordon")), gated(action("drain", "drain")));

  private int clicks;

  private WorkflowStub start(PinnedRunbook runbook, boolean announce) {
    return start(runbook, ID, announce);
  }

  private String first() {
    return stub(ID).query(RunOperations.VIEW, RunView.class).start().firstRunId();
  }

  private DecisionRecord decision(OpenApproval request, Person person) {
    clicks++;
    return new DecisionRecord(
        ID,
        first(),
        request.gate(),
        request.revision(),
        request.digest(),
        person,
        Verdict.APPROVE,
        "",
        "click-" + clicks,
        Instant.EPOCH);
  }

  private static Answer decide(WorkflowStub run, DecisionRecord decision, String updateId) {
    return send(run, KEYS.signer().sign(decision), updateId);
  }

  @Test
  void aTimedChangeIsListedExtendedAndUndoneInTime() throws Exception {
    Gate gate =
        new Gate(
            new Template("Cordon it?"),
            List.of(),
            Optional.empty(),
            OnDenied.UNDO,
            Optional.of(new TimeLimit(new Template("2h"), Optional.empty(), Optional.empty())));
    Step cordon = action("cordon", "cordon");
    WorkflowStub run =
        start(SampleRunbooks.of(cordon.copy(cordon.head(), Cover.of(Optional.of(gate)))), true);
    approve(run);
    TimedChange timed =
        await(run, it -> it.open().timed().isPresent() && it.state() == RunState.WAITING)
            .open()
            .timed()
            .orElseThrow();
    assertThat(run.describe().getMemo(RunMemo.TEMPORARY, String.class)).isEqualTo("Cordon it?");

    assertThat(command(run, WayOn.EXTEND, timed.path(), timed.revision(), false).counted())
        .isTrue();
    assertThat(
            refusal(
                catchThrowable(
                    () -> command(run, WayOn.END_NOW, timed.path(), timed.revision(), false))))
        .contains("meanwhile");

    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.acted).containsExactly("cordon", "cordon/undo");
    assertThat(run.query(RunOperations.VIEW, RunView.class).progress().ended().orElseThrow())
        .isAfterOrEqualTo(timed.until().plus(Duration.ofHours(2)));
    replays();
  }

  private Answer approve(WorkflowStub run) {
    RunView view = await(run, v -> !v.open().approvals().isEmpty());
    DecisionRecord decision = decision(view.open().approvals().getFirst(), HANAKO);
    return decide(run, decision, decision.clickId());
  }

  private Answer command(WorkflowStub run, WayOn way, String step, int revision, boolean undo) {
    CommandRecord command =
        new CommandRecord(
            ID, first(), step, revision, way, undo, HANAKO, "because", way + step, Instant.EPOCH);
    return run.update(RunOperations.COMMAND, Answer.class, KEYS.signer().sign(command));
  }

  @Test
  void aRunGoesFromStartOverTheGateToItsEndAndItsHistoryReplays() throws Exception {
    WorkflowStub run = start(REPLACE, true);
    assertThat(approve(run).counted()).isTrue();
    RunOutcome outcome = run.getResult(RunOutcome.class);
    assertThat(outcome.outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.acted).containsExactly("fleet", "cordon", "drain");
    assertThat(handlers.announced).isNotEmpty();
    assertThat(handlers.announced.stream().reduce((_, last) -> last).orElseThrow().view().state())
        .isEqualTo(RunState.DONE);
    replays();
  }

  @Test
  void whatAnAttemptSaysOfItselfIsShownAndAnnouncedWhileItsStepRuns() throws Exception {
    WorkflowStub[] run = new WorkflowStub[1];
    handlers.meanwhile(
        "drain",
        () -> {
          run[0].signal(
              LiveLine.SIGNAL,
              new LiveLine("drain", Text.literal("web waits for budget shop/web")));
          await(run[0], view -> view.progress().now().contains("web waits for budget shop/web"));
          while (handlers.announced.stream()
              .noneMatch(a -> a.view().progress().now().contains("budget"))) {
            Looks.pause();
          }
        });
    run[0] = start(REPLACE, true);
    approve(run[0]);
    assertThat(run[0].getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(run[0].query(RunOperations.VIEW, RunView.class).toString()).doesNotContain("budget");
    replays();
  }

  @Test
  void aPreviewThatKeepsFailingSaysWhyUntilItSucceeds() throws Exception {
    Text why = Text.literal("TSK401 slow down");
    CompletableFuture<WorkflowStub> run = new CompletableFuture<>();
    CompletableFuture<RunView> meanwhile = new CompletableFuture<>();
    handlers.meanwhile(
        "drain/look",
        () -> {
          run.join().signal(LiveLine.SIGNAL, new LiveLine("drain", why, true));
          meanwhile.complete(
              await(run.join(), view -> view.progress().now().contains("slow down")));
        });
    run.complete(start(REPLACE, true));

    assertThat(meanwhile.join().open().approvals()).isEmpty();
    assertThat(await(run.join(), view -> !view.open().approvals().isEmpty()).toString())
        .doesNotContain("slow down");
    replays();
  }

  private void replays() throws Exception {
    replays(ID);
  }

  @Test
  void withoutACacheEveryTaskReplaysAndTheRunIsTheSame() {
    temporal.close();
    temporal = environment(0);
    work();
    handlers.failOnce("drain", RunbookError.TARGET_TRANSIENT);
    WorkflowStub run = start(REPLACE, true);
    approve(run);
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.acted).containsExactly("fleet", "cordon", "drain", "drain");
  }

  @Test
  void aRefusedDecisionTellsWhyByCodeAndLeavesNothing() {
    WorkflowStub run = start(ASKS_TWICE, false);
    OpenApproval request =
        await(run, v -> !v.open().approvals().isEmpty()).open().approvals().getFirst();
    DecisionRecord own = decision(request, REQUESTER);
    assertThat(refusal(catchThrowable(() -> decide(run, own, "a"))))
        .contains("TSK313: \"ichiro\" asked for this run");
    DecisionRecord good = decision(request, HANAKO);
    DecisionRecord stale =
        new DecisionRecord(
            ID, first(), "act", 7, good.digest(), HANAKO, Verdict.APPROVE, "", "x", Instant.EPOCH);
    assertThat(refusal(catchThrowable(() -> decide(run, stale, "b")))).contains("TSK315: ");
    assertThat(run.query(RunOperations.VIEW, RunView.class).open().approvals()).hasSize(1);
    assertThat(decide(run, good, "c").counted()).isTrue();
    assertThat(decide(run, good, "d").counted()).isFalse();
  }

  private static String refusal(Throwable thrown) {
    assertThat(thrown).isInstanceOf(WorkflowUpdateException.class);
    StringBuilder text = new StringBuilder();
    for (Throwable t = thrown; t != null; t = t.getCause()) {
      text.append(t.getMessage()).append('\n');
    }
    return text.toString();
  }

  @Test
  void aDecisionLeftAsASignalCountsByTheSameRulesAndOnce() throws Exception {
    WorkflowStub run = start(ASKS_TWICE, false);
    OpenApproval request =
        await(run, v -> !v.open().approvals().isEmpty()).open().approvals().getFirst();
    DecisionRecord decision = decision(request, HANAKO);
    run.signal(RunOperations.DECIDE_LATER, Signed.unsigned(decision));
    run.signal(
        RunOperations.DECIDE_LATER,
        KEYS.signer().sign(decision(request, new Person("jiro", List.of("@sales")))));
    RunView refused = await(run, v -> v.progress().notes().size() == 2);
    assertThat(refused.progress().notes().getFirst()).contains("hanako", "TSK321");
    assertThat(refused.progress().notes().getLast()).contains("is in none of the groups");
    assertThat(refused.open().approvals()).hasSize(1);
    run.signal(RunOperations.DECIDE_LATER, KEYS.signer().sign(decision));
    run.signal(RunOperations.DECIDE_LATER, KEYS.signer().sign(decision));
    await(run, v -> v.open().approvals().stream().anyMatch(next -> next.gate().equals("drain")));
    approve(run);
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    RunView end = run.query(RunOperations.VIEW, RunView.class);
    assertThat(end.answers()).extracting(GivenAnswer::path).containsExactly("act", "drain");
    assertThat(end.progress().notes())
        .as("the repeated decision is not refused")
        .isEqualTo(refused.progress().notes());
    replays();
  }

  @Test
  void aHeldStepGoesOnWhenAPersonRetriesIt() throws Exception {
    handlers.failOnce("drain", RunbookError.TARGET_DENIED);
    WorkflowStub run = start(REPLACE, false);
    approve(run);
    RunView held = await(run, v -> v.state() == RunState.HELD);
    assertThat(held.open().held().getFirst().path()).isEqualTo("drain");
    assertThat(refusal(catchThrowable(() -> command(run, WayOn.RETRY, "cordon", 1, false))))
        .contains("TSK317: nothing is held at \"cordon\"");
    assertThat(command(run, WayOn.RETRY, "drain", 1, false).counted()).isTrue();
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    replays();
  }

  @Test
  void aRunThatGoesOnAfterACancellationEndsWithItsResult() throws Exception {
    WorkflowStub run = start(REPLACE, false);
    await(run, v -> !v.open().approvals().isEmpty());
    run.cancel("enough");
    await(run, v -> v.state() == RunState.HELD);
    approve(run);
    assertThat(handlers.acted).containsExactly("fleet");

    command(run, WayOn.RETRY, HeldStep.CANCELLATION, 1, false);

    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    replays();
  }

  @Test
  void aCancelledRunIsUndoneOnlyWhenAMemberSaysSo() throws Exception {
    handlers.failOnce("drain", RunbookError.TARGET_DENIED);
    WorkflowStub run = start(REPLACE, true);
    approve(run);
    await(run, v -> v.state() == RunState.HELD);
    run.cancel("enough");
    await(run, v -> v.open().held().size() == 2);
    assertThat(handlers.acted).containsExactly("fleet", "cordon", "drain");
    command(run, WayOn.UNDO, HeldStep.CANCELLATION, 1, false);
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.ABORTED);
    assertThat(run.query(RunOperations.VIEW, RunView.class).state()).isEqualTo(RunState.ABORTED);
    assertThat(handlers.announced.stream().reduce((_, last) -> last).orElseThrow().view().state())
        .isEqualTo(RunState.ABORTED);
    assertThat(handlers.acted).containsExactly("fleet", "cordon", "drain", "cordon/undo");
    replays();
  }

  @Test
  void theOutcomeFailedFailsTheWorkflowWithItsName() {
    WorkflowStub run = start(SampleRunbooks.of(finish(FinishOutcome.FAILED)), false);
    assertThatThrownBy(() -> run.getResult(RunOutcome.class))
        .isInstanceOf(WorkflowFailedException.class)
        .cause()
        .isInstanceOfSatisfying(
            ApplicationFailure.class, f -> assertThat(f.getType()).isEqualTo("failed"));
  }

  @Test
  void silenceAtAGateHoldsTheRun() {
    WorkflowStub run = start(REPLACE, false);
    await(run, v -> !v.open().approvals().isEmpty());
    temporal.sleep(Duration.ofMinutes(31));
    RunView view = await(run, v -> v.state() == RunState.HELD);
    assertThat(view.open().held().getFirst().wayWords()).containsExactly("retry", "undo", "abort");
  }

  @Test
  void aHeldRunSaysThatItsFaultIsGoneAndIsClosed() throws Exception {
    handlers.answer("look", "ok", true);
    handlers.failOnce("drain", RunbookError.TARGET_DENIED);
    WorkflowStub run =
        start(SampleSteps.onPremise(SampleSteps.withGuard(REPLACE, "ill"), "ill"), false);
    approve(run);
    var _ = await(run, v -> v.state() == RunState.HELD);
    temporal.sleep(Duration.ofMinutes(4));

    handlers.answer("look", "ok", false);
    temporal.sleep(Duration.ofMinutes(6));

    var _ = await(run, v -> v.progress().wrong().contains("is gone"));
    assertThat(command(run, WayOn.CLOSE, "drain", 1, false).counted()).isTrue();
    assertThat(await(run, v -> v.state().ended()).state()).isEqualTo(RunState.ABORTED);
    assertThat(handlers.acted)
        .noneMatch(step -> step.contains("undo") || step.contains("uncordon"));
    replays();
  }

  @Test
  void peopleAreRemindedOfAHeldRunAndItGoesOnAsBefore() throws Exception {
    handlers.failOnce("drain", RunbookError.TARGET_DENIED);
    WorkflowStub run = start(REPLACE, true);
    approve(run);
    Instant since = await(run, v -> v.state() == RunState.HELD).open().held().getFirst().since();
    temporal.sleep(Duration.ofMinutes(31));
    for (int minutes : List.of(15, 30)) {
      Instant due = since.plus(Duration.ofMinutes(minutes));
      while (handlers.announced.stream()
          .flatMap(a -> a.at().stream())
          .noneMatch(at -> !at.isBefore(due) && at.isBefore(due.plusSeconds(60)))) {
        Looks.pause();
      }
    }
    assertThat(handlers.announced.stream().reduce((_, last) -> last).orElseThrow().view().answers())
        .singleElement()
        .satisfies(answer -> assertThat(answer.person()).isEqualTo("hanako"));
    command(run, WayOn.RETRY, "drain", 1, false);
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    replays();
  }

  @Test
  void aDeadSlackIsNotedAndHurtsNothing() {
    handlers.killSlack();
    WorkflowStub run = start(REPLACE, true);
    approve(run);
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(run.query(RunOperations.VIEW, RunView.class).progress().notes())
        .anyMatch(note -> note.contains("no such channel"));
  }

  @Test
  void whatPeopleCouldNotBeToldIsToldAgainOnceChatIsBack() throws Exception {
    handlers.killSlack();
    WorkflowStub run = start(REPLACE, true);
    await(run, v -> !v.open().approvals().isEmpty());
    assertThat(awaitMemo(2)).extracting(Waiting::what).containsExactly(QUESTION, MESSAGE);
    handlers.restoreSlack();
    temporal.sleep(Duration.ofMinutes(2));
    assertThat(awaitMemo(1)).extracting(Waiting::what).containsExactly(QUESTION);
    assertThat(handlers.announced.stream().map(Announcement::view))
        .anyMatch(view -> !view.open().approvals().isEmpty());
    approve(run);
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    replays();
  }

  @Test
  void theMemoSaysWhoIsWaitedForAndSinceWhen() throws Exception {
    handlers.failOnce("drain", RunbookError.TARGET_DENIED);
    WorkflowStub run = start(REPLACE, false);
    OpenApproval request =
        await(run, v -> !v.open().approvals().isEmpty()).open().approvals().getFirst();
    assertThat(awaitMemo(1))
        .containsExactly(new Waiting(QUESTION, List.of("@sre"), 1, request.asked()));
    approve(run);
    HeldStep held = await(run, v -> v.state() == RunState.HELD).open().held().getFirst();
    while (!awaitMemo(1).equals(List.of(new Waiting(HOLD, List.of(), 1, held.since())))) {
      Looks.pause();
    }
    replays();
  }

  private List<Waiting> awaitMemo(int size) {
    while (true) {
      Waiting[] memo =
          stub(ID).describe().getMemo(RunMemo.WAITING, Waiting[].class, Waiting[].class);
      if (memo != null && memo.length == size) {
        return List.of(memo);
      }
      Looks.pause();
    }
  }

  @Test
  void aStartOfAnotherRunOrDefinitionIsRefused() {
    RunInput other =
        new RunInput(
            KEYS.signer().sign(record(REPLACE, "another")), REPLACE, false, Optional.empty());
    WorkflowStub run = start(ID, other);
    assertThatThrownBy(() -> run.getResult(RunOutcome.class))
        .isInstanceOf(WorkflowFailedException.class)
        .hasStackTraceContaining("TSK310");
    assertThat(handlers.acted).isEmpty();
  }

  @Test
  void aStartThatNobodySignedEndsTheRunBeforeAnythingIsCalled() {
    assertThat(begin(Signed.unsigned(record(REPLACE, ID)))).contains("TSK321", "is not signed");
    assertThat(begin(SigningKeys.make("starter-1").signer().sign(record(REPLACE, ID))))
        .contains("TSK321", "does not fit");
    assertThat(handlers.acted).isEmpty();
  }

  private String begin(Signed<StartRecord> start) {
    WorkflowStub run = start(ID, new RunInput(start, REPLACE, false, Optional.empty()));
    return Optional.ofNullable(catchThrowable(() -> run.getResult(RunOutcome.class)).getCause())
        .map(Throwable::getMessage)
        .orElse("");
  }

  @Test
  void aDecisionOfNobodyOrOfAnEarlierRunIsRefused() {
    WorkflowStub run = start(REPLACE, false);
    OpenApproval request =
        await(run, v -> !v.open().approvals().isEmpty()).open().approvals().getFirst();
    DecisionRecord good = decision(request, HANAKO);
    assertThat(refusal(catchThrowable(() -> send(run, Signed.unsigned(good), "a"))))
        .contains("TSK321: ");
    Signed<DecisionRecord> forged = SigningKeys.make("starter-1").signer().sign(good);
    assertThat(refusal(catchThrowable(() -> send(run, forged, "b")))).contains("TSK321: ");
    DecisionRecord replayed =
        Copy.of(good).with("firstRunId", "an-earlier-run").with("clickId", "x").result();
    assertThat(refusal(catchThrowable(() -> decide(run, replayed, "c"))))
        .contains("TSK315: ", "an earlier run of the same id");
    assertThat(decide(run, good, "d").counted()).isTrue();
  }
}
