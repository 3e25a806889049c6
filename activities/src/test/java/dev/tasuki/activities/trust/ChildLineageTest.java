package dev.tasuki.activities.trust;

import static dev.tasuki.activities.trust.Verdicts.allowed;
import static dev.tasuki.activities.trust.Verdicts.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.pinned.AppliedSetting;
import dev.tasuki.runbook.pinned.ChildVariant;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.pinned.SettingScope;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Runs in runs: a child is believed for what its parent, and theirs, were started with. */
class ChildLineageTest {
  private static Forgery child() {
    Forgery run = new Forgery().begun();
    run.runbook = Forgery.CHILD;
    return child(run, start());
  }

  private static Forgery child(Forgery run, StartRecord start) {
    return child(run, start, Forgery.RUN);
  }

  private static Forgery child(Forgery run, StartRecord start, String parent) {
    run.start = start;
    run.signed = Signed.unsigned(start);
    run.put(run.beginning(Optional.of(new ExecutionStart.Parent(parent, "run-1"))));
    run.orders.put(
        parent + " run-1 " + start.workflowId(),
        new ChildOrder(run.runbook.definition().id(), Json.digest(start)));
    return run;
  }

  private static StartRecord start() {
    return Forgery.start(Forgery.RUN + ":act", Forgery.CHILD, Mode.EXECUTE);
  }

  private static StartRecord with(StartRecord start, Person requester, Optional<String> bundle) {
    return new StartRecord(
        start.workflowId(),
        start.definitionDigest(),
        start.parameters(),
        start.target(),
        requester,
        start.mode(),
        start.reason(),
        start.alert(),
        start.at(),
        bundle,
        Optional.empty());
  }

  @Test
  void aChildIsBelievedForTheStartOfItsRoot() {
    allowed(child());
  }

  @Test
  void theRootOfAChildIsTakenFromTheHistories() {
    Forgery child = child();

    assertThat(
            child.trust(Forgery.NOW).checkRun(child.call(Optional.empty()), child.caller()).root())
        .map(RunReference::workflowId)
        .contains(Forgery.RUN);
  }

  @Test
  void aChildWhoseRootNobodySignedIsRefused() {
    Forgery run = new Forgery();
    run.signed = Signed.unsigned(run.start);
    run.begun();
    run.runbook = Forgery.CHILD;
    refused(child(run, start()), RunbookError.SIGNATURE_REFUSED, "is not signed");
  }

  @Test
  void aChildThatItsParentDidNotStartIsRefused() {
    Forgery run = child();
    run.orders.clear();
    refused(run, "did not start it");
  }

  @Test
  void aChildWithAnotherInputThanItsParentGaveIsRefused() {
    Forgery run = child();
    run.orders.replaceAll((_, order) -> new ChildOrder(order.type(), "sha256:other"));
    refused(run, "the child's input is another");
  }

  @Test
  void aChildWhoseParentIsGoneIsRefused() {
    Forgery run = child();
    run.beginnings.remove(Forgery.RUN + " run-1");
    refused(run, "Temporal has no execution run-1");
  }

  @Test
  void aChildThatTheClosureDoesNotHoldIsRefused() {
    Forgery run = new Forgery().begun();
    run.runbook = new PinnedRunbook(Forgery.CHILD.definition(), Forgery.RUNBOOK.actions());
    refused(
        child(run, Forgery.start(Forgery.RUN + ":act", run.runbook, Mode.EXECUTE)),
        "the definition is another");
  }

  /** A child on the parent's target, with the settings that the parent pins for {@code of}. */
  private static Forgery childWithSettingsOf(Target of) {
    PinnedRunbook plain = Forgery.RUNBOOK;
    SettingScope scope = SettingScope.target(Forgery.TARGET.name());
    AppliedSetting limit =
        new AppliedSetting("drain-only", "limits.most", "1", Optional.empty(), scope);
    ChildVariant variant =
        new ChildVariant(scope, Forgery.CHILD.definition(), plain.guards(), List.of(limit));
    Forgery run = new Forgery();
    run.runbook =
        new PinnedRunbook(
            plain.definition(),
            plain.guards(),
            plain.runbooks(),
            plain.actions(),
            List.of(),
            List.of(variant));
    run.start = Forgery.start(Forgery.RUN, run.runbook, Mode.EXECUTE);
    run.signed = Forgery.KEYS.signer().sign(run.start);
    run.begun();
    run.runbook = run.runbook.child("drain-only", of);
    return child(run, Forgery.start(Forgery.RUN + ":act", run.runbook, Mode.EXECUTE));
  }

  @Test
  void aChildRunsOnlyWithTheSettingsThatWereSignedForItsTarget() {
    allowed(childWithSettingsOf(Forgery.TARGET));
    refused(childWithSettingsOf(Target.none()), "the definition is another");
  }

  @Test
  void aChildOfAnotherRequesterIsRefused() {
    Forgery run = new Forgery().begun();
    run.runbook = Forgery.CHILD;
    refused(
        child(run, with(start(), new Person("somebody", List.of()), Optional.empty())),
        "the requester is another");
  }

  @Test
  void aChildOfAnotherBundleIsRefused() {
    Forgery run = new Forgery().begun();
    run.runbook = Forgery.CHILD;
    refused(
        child(
            run,
            with(start(), Forgery.REQUESTER, Optional.of("3f2a9c1@0123456789ab by reviewer-1"))),
        "the bundle is another");
  }

  @Test
  void aChildOfADiagnosingRunDoesNotExecute() {
    Forgery run = new Forgery();
    run.start = Forgery.start(Forgery.RUN, Forgery.RUNBOOK, Mode.DIAGNOSE);
    run.signed = Forgery.KEYS.signer().sign(run.start);
    run.begun();
    run.runbook = Forgery.CHILD;
    refused(child(run, start()), "the mode is another");
  }

  @Test
  void aChildOfARunbookThatItsParentHasNotPinnedIsRefused() {
    Forgery run = new Forgery().begun();
    refused(
        child(run, Forgery.start(Forgery.RUN + ":act", Forgery.RUNBOOK, Mode.EXECUTE)),
        "its parent's definition runs no \"node-replace\"");
  }

  /** Each of these runs has started the next, and the last one makes the call. */
  private static Forgery nested(int children) {
    Forgery run = new Forgery().begun();
    run.runbook = Forgery.CHILD;
    for (int i = 0; i < children; i++) {
      String parent = run.start.workflowId();
      child(run, Forgery.start(parent + ":act", Forgery.CHILD, Mode.EXECUTE), parent);
    }
    return run;
  }

  @Test
  void childrenAreFollowedUpOnlyToALimitedDepth() {
    allowed(nested(20));
    refused(nested(21), "more than 20 runs inside one another");
  }
}
