package dev.tasuki.activities.trust;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static dev.tasuki.activities.trust.Verdicts.allowed;
import static dev.tasuki.activities.trust.Verdicts.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.protocol.activity.Descent;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class LineageTest {
  private static Forgery begunAt(Instant at, String runId, String firstRunId) {
    Forgery run = new Forgery();
    ExecutionStart good = run.beginning(Optional.empty());
    run.put(
        new ExecutionStart(
            good.workflowId(),
            runId,
            good.type(),
            good.taskQueue(),
            firstRunId,
            at,
            good.input(),
            good.inputDigest(),
            good.parent(),
            0));
    return run;
  }

  @Test
  void aCallOfARunThatTheStarterStartedIsBelieved() {
    allowed(new Forgery().begun());
  }

  @Test
  void aCallOfARunThatANewerReleaseStartedIsRefused() {
    allowed(startedInFormat(StartRecord.FORMAT).begun());
    refused(startedInFormat(StartRecord.FORMAT + 1).begun(), "a newer release has started it");
  }

  @Test
  void aWorkerThatDoesNotKnowTheFormatOfAStartRefusesItsSignature() {
    Forgery run = startedInFormat(StartRecord.FORMAT);
    ObjectNode read = Json.mapper().valueToTree(run.signed);
    read.withObject("/body").remove("format");
    run.signed = Json.mapper().convertValue(read, new TypeReference<Signed<StartRecord>>() {});

    assertThatThrownBy(
            () -> run.begun().trust(Forgery.NOW).checkRun(run.call(Optional.empty()), run.caller()))
        .isInstanceOfSatisfying(
            RunbookException.class,
            refusal -> assertThat(refusal.error()).isEqualTo(RunbookError.SIGNATURE_REFUSED));
  }

  private static Forgery startedInFormat(int format) {
    Forgery run = new Forgery();
    ObjectNode start = Json.mapper().valueToTree(run.start);
    run.start = Json.convert(start.put("format", format), StartRecord.class);
    run.signed = Forgery.KEYS.signer().sign(run.start);
    return run;
  }

  @Test
  void aCallOfAWorkflowThatTemporalDoesNotHaveIsRefused() {
    refused(new Forgery(), "Temporal has no execution");
  }

  @Test
  void aForeignWorkflowThatShowsTheStartOfARealRunIsRefused() {
    Forgery run = new Forgery().begun();
    ExecutionStart real = run.beginning(Optional.empty());
    run.put(
        new ExecutionStart(
            "mine",
            "run-9",
            real.type(),
            real.taskQueue(),
            "run-9",
            real.at(),
            real.input(),
            real.inputDigest(),
            Optional.empty(),
            0));
    assertThatThrownBy(() ->
            run.trust(Forgery.NOW)
                .checkRun(run.call(Optional.empty()), new Caller("mine", "run-9")))
        .hasMessageContaining("the run is another");
  }

  @Test
  void aWorkflowThatDidNotBeginWithAStartIsRefused() {
    Forgery run = new Forgery();
    run.put(
        new ExecutionStart(
            Forgery.RUN,
            "run-1",
            "Mine",
            Forgery.QUEUE,
            "run-1",
            Forgery.NOW,
            Optional.empty(),
            "",
            Optional.empty(),
            0));
    refused(run, "did not begin with a start");
  }

  @Test
  void aStartThatNobodySignedIsRefused() {
    Forgery run = new Forgery();
    run.signed = Signed.unsigned(run.start);
    refused(run.begun(), RunbookError.SIGNATURE_REFUSED, "is not signed");
    run.signed = SigningKeys.make("starter-1").signer().sign(run.start);
    refused(run.begun(), RunbookError.SIGNATURE_REFUSED, "does not fit");
  }

  @Test
  void aSignedStartWithOtherParametersIsRefused() {
    Forgery run = new Forgery();
    TreeMap<String, Object> others = new TreeMap<>();
    others.put("node", "another");
    StartRecord s = run.start;
    run.signed =
        new Signed<>(
            new StartRecord(
                s.workflowId(),
                s.definitionDigest(),
                others,
                s.target(),
                s.requester(),
                s.mode(),
                s.reason(),
                s.alert(),
                s.at()),
            run.signed.keyId(),
            run.signed.signature());
    run.start = run.signed.body();
    refused(run.begun(), RunbookError.SIGNATURE_REFUSED, "does not fit");
  }

  @Test
  void anotherDefinitionThanTheStartNamesIsRefused() {
    Forgery run = new Forgery();
    run.runbook = new PinnedRunbook(Forgery.RUNBOOK.definition(), Forgery.CHILD.actions());
    refused(run.begun(), "the definition is another");
  }

  @Test
  void aCallThatSaysAnotherThanItsRunIsRefused() {
    Forgery run = new Forgery().begun();
    run.firstRunId = "run-0";
    refused(run, "the run is another");
    run = new Forgery().begun();
    run.start = Forgery.start(Forgery.RUN, Forgery.RUNBOOK, Mode.DIAGNOSE);
    refused(run, "the mode is another");
    run = new Forgery().begun();
    run.runbook = Forgery.CHILD;
    refused(run, "the runbook is another");
    run = new Forgery().begun();
    run.since = Forgery.NOW.plusSeconds(1);
    refused(run, "the time of the start is another");
  }

  @Test
  void aStartThatIsFoundLaterStartsNothing() {
    allowed(begunAt(Forgery.NOW.plus(SignedStarts.LONGEST_START), "run-1", "run-1"));
    refused(
        begunAt(Forgery.NOW.plus(SignedStarts.LONGEST_START).plusMillis(1), "run-1", "run-1"),
        "a start counts for 15 minutes");
    refused(begunAt(Forgery.NOW.minus(Duration.ofMinutes(2)), "run-1", "run-1"), "15 minutes");
  }

  @Test
  void theTimeOfAChainIsThatOfItsFirstExecution() {
    Forgery run = begunAt(Forgery.NOW.plusSeconds(1), "run-0", "run-0");
    ExecutionStart first = run.beginning(Forgery.RUN, "run-0").orElseThrow();
    run.put(
        new ExecutionStart(
            first.workflowId(),
            "run-1",
            first.type(),
            first.taskQueue(),
            "run-0",
            Forgery.NOW.plus(Duration.ofDays(9)),
            first.input(),
            first.inputDigest(),
            Optional.empty(),
            0));
    run.firstRunId = "run-0";
    allowed(run);
  }

  /** The call of an execution that remembers what the given first one, and others, have done. */
  private static Forgery goingOn(Forgery run, Optional<ExecutionStart> first) {
    first.ifPresent(run::put);
    run.firstRunId = "run-0";
    run.put(execution(run, "run-1", Forgery.NOW.plus(Duration.ofDays(9)), true));
    return run;
  }

  private static ExecutionStart first(Forgery run, boolean carried) {
    return execution(run, "run-0", Forgery.NOW, carried);
  }

  private static ExecutionStart execution(Forgery run, String runId, Instant at, boolean carried) {
    return new ExecutionStart(
        Forgery.RUN,
        runId,
        run.runbook.definition().id(),
        Forgery.QUEUE,
        "run-0",
        at,
        Optional.of(new ExecutionStart.Input(run.signed, run.runbook, carried)),
        "",
        Optional.empty(),
        0);
  }

  @Test
  void whatARunRemembersCountsOnlyIfItsFirstExecutionRememberedNothing() {
    Forgery run = new Forgery();
    allowed(goingOn(run, Optional.of(first(run, false))));
    Forgery forged = new Forgery();
    refused(goingOn(forged, Optional.of(first(forged, true))), "began with something to remember");
    refused(goingOn(new Forgery(), Optional.empty()), "Temporal has no execution run-0");
  }

  /** Temporal has deleted the first execution, and the run carries this descent. */
  private static Forgery afterTheRetention(Function<Forgery, Descent> descent) {
    Forgery run = new Forgery();
    run.firstRunId = "run-0";
    run.put(
        new ExecutionStart(
            Forgery.RUN,
            "run-1",
            run.runbook.definition().id(),
            Forgery.QUEUE,
            "run-0",
            Forgery.NOW.plus(Duration.ofDays(90)),
            Optional.of(
                new ExecutionStart.Input(
                    run.signed,
                    run.runbook,
                    true,
                    run.runbook.digest(),
                    Optional.of(descent.apply(run)))),
            "",
            Optional.empty(),
            0));
    return run;
  }

  @Test
  void aRunOutlivesItsFirstExecutionIfItCarriesItsOwnSignedStart() {
    Instant now = Forgery.NOW;
    allowed(afterTheRetention(run -> new Descent(run.signed, now, List.of(), "run-0")));
    refused(
        afterTheRetention(run -> new Descent(run.signed, now, List.of(), "another")),
        "Temporal has no execution run-0");
    refused(
        afterTheRetention(
            run -> new Descent(run.signed, now.plusSeconds(3_600), List.of(), "run-0")),
        "15 minutes");
    Signed<StartRecord> other =
        Forgery.KEYS.signer().sign(Forgery.start(Forgery.RUN, Forgery.RUNBOOK, Mode.DIAGNOSE));
    refused(
        afterTheRetention(_ -> new Descent(other, now, List.of(), "run-0")),
        "the start is another");
    assertThatThrownBy(() ->
            allowed(
                afterTheRetention(
                    run -> new Descent(Signed.unsigned(run.start), now, List.of(), "run-0"))))
        .hasMessageContaining("sign");
  }

  @Test
  void theSecretsOfARunAreKnownAfterItsRootIsDeleted() {
    RunReference root = new RunReference("gone", "run-0", "node-replace");
    Forgery child =
        afterTheRetention(run -> new Descent(run.signed, Forgery.NOW, List.of(root), "run-0"));

    assertThat(
            child
                .trust(Forgery.NOW)
                .checkRun(child.call(Optional.empty()), child.caller())
                .secrets()
                .get())
        .isEmpty();
  }

  @Test
  void anExecutionThatGoesOnWithAnotherStartIsRefused() {
    Forgery diagnosing = new Forgery();
    diagnosing.signed =
        Forgery.KEYS.signer().sign(Forgery.start(Forgery.RUN, Forgery.RUNBOOK, Mode.DIAGNOSE));
    refused(goingOn(new Forgery(), Optional.of(first(diagnosing, false))), "the start is another");
  }

  @Test
  void aWorkflowOnAnotherTaskQueueIsRefused() {
    Forgery run = new Forgery();
    ExecutionStart good = run.beginning(Optional.empty());
    run.put(
        new ExecutionStart(
            good.workflowId(),
            good.runId(),
            good.type(),
            "mine",
            good.firstRunId(),
            good.at(),
            good.input(),
            good.inputDigest(),
            Optional.empty(),
            0));
    refused(run, "the task queue is another");
  }

  @Test
  void aChangeThatTheDefinitionDoesNotCallIsRefused() {
    Forgery run = new Forgery().begun();
    assertThatThrownBy(() ->
            run.trust(Forgery.NOW)
                .checkChange(
                    run.call(Optional.empty()),
                    new Forgery().contractOf("kubernetes.prune-pods"),
                    run.caller()))
        .hasMessageContaining("calls no kubernetes.prune-pods");
  }

  @Test
  void aDiagnosingRunChangesNothing() {
    Forgery run = new Forgery();
    run.start = Forgery.start(Forgery.RUN, Forgery.RUNBOOK, Mode.DIAGNOSE);
    run.signed = Forgery.KEYS.signer().sign(run.start);
    run.begun();
    assertRefused(
        RunbookError.NOT_ALLOWED,
        () ->
            run.trust(Forgery.NOW)
                .checkChange(
                    run.call(Optional.of(run.approvedBy(Forgery.HANAKO))),
                    run.contract(),
                    run.caller()));
  }
}
