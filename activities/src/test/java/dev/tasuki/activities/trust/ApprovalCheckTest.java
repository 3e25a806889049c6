package dev.tasuki.activities.trust;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.ApprovalRequest;
import dev.tasuki.protocol.approval.DigestTree;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A disruptive step in production, which one member of {@code @sre} has to approve. */
class ApprovalCheckTest {
  private final Forgery run = new Forgery().begun();
  private Instant now = Forgery.NOW.plusSeconds(60);

  private void allowed(GateProof proof) {
    assertThatCode(() -> change(Optional.of(proof))).doesNotThrowAnyException();
  }

  private void refused(GateProof proof, String why) {
    refused(Optional.of(proof), RunbookError.APPROVAL_UNPROVEN, why);
  }

  private void refused(Optional<GateProof> proof, RunbookError code, String why) {
    assertRefused(code, () -> change(proof)).hasMessageContaining(why);
  }

  private void askedAgain(GateProof proof, String why) {
    refused(Optional.of(proof), RunbookError.APPROVAL_STALE, why);
  }

  private void change(Optional<GateProof> proof) {
    run.trust(now).checkChange(run.call(proof), run.contract(), run.caller());
  }

  private GateProof with(DecisionRecord decision) {
    return with(Forgery.KEYS.signer().sign(decision));
  }

  private GateProof with(Signed<DecisionRecord> decision) {
    return new GateProof(
        run.question(), false, run.inclusionProof(false), run.deferred, List.of(decision));
  }

  @Test
  void whatTheRightPersonApprovedMayRun() {
    allowed(run.approvedBy(Forgery.HANAKO));
  }

  @Test
  void factsThatApproversSawAreBoundAlthoughAnInputWasNotKnownYet() {
    run.deferred.put("node", "${params.node}");
    run.previewedEarly = true;
    GateProof proof = run.approvedBy(Forgery.HANAKO);
    allowed(proof);

    run.facts.put("nodeUid", "u-2");
    assertRefused(RunbookError.APPROVAL_UNPROVEN, () -> change(Optional.of(proof)));
  }

  @Test
  void aCallThatNeedsNoApprovalMustStillBeAStepOfTheDefinition() {
    Trust trust = run.trust(now);
    assertThat(
            trust.checkStep(run.call(Optional.empty()), run.contract(), run.caller()).approvers())
        .isEmpty();

    run.input.put("grace", "0s");
    assertRefused(
        RunbookError.RUN_UNPROVEN,
        () -> trust.checkStep(run.call(Optional.empty()), run.contract(), run.caller()));
  }

  @Test
  void aSignatureThatWasCheckedOnceProvesNothingElse() {
    Trust trust = run.trust(now);
    Signed<DecisionRecord> good = Forgery.KEYS.signer().sign(run.decision(Forgery.HANAKO));
    trust.checkChange(run.call(Optional.of(with(good))), run.contract(), run.caller());

    run.input.put("node", "ip-10-0-1-18");
    ActionCall copied =
        run.call(
            Optional.of(
                with(new Signed<>(run.decision(Forgery.HANAKO), good.keyId(), good.signature()))));
    ActionCall reused = run.call(Optional.of(with(good)));
    for (int again = 0; again < 2; again++) {
      assertRefused(
          RunbookError.SIGNATURE_REFUSED,
          () -> trust.checkChange(copied, run.contract(), run.caller()));
      assertRefused(
          RunbookError.APPROVAL_UNPROVEN,
          () -> trust.checkChange(reused, run.contract(), run.caller()));
    }
  }

  @Test
  void onlyThoseAreNamedAsApproversWhoseDecisionsWereVerified() {
    ActionCall call = run.call(Optional.of(run.approvedBy(Forgery.HANAKO)));

    assertThat(run.trust(now).checkChange(call, run.contract(), run.caller()).approvers())
        .containsExactly(Forgery.HANAKO.name());
    assertThat(run.trust(now).checkRun(call, run.caller()).approvers()).isEmpty();
  }

  @Test
  void aDisruptiveStepWithoutAnApprovalDoesNotRun() {
    refused(Optional.empty(), RunbookError.APPROVAL_UNPROVEN, "no approval comes with it");
    askedAgain(run.approvedBy(), "no approval counts");
  }

  @Test
  void whatIsContainedFirstNeedsNobodyIfThisWorkerSaysSo() {
    run.contained =
        Optional.of(
            new ContainFirst(
                List.of("kubernetes.cordon"), List.of(), "@csirt", Duration.ofHours(1)));
    askedAgain(run.approvedBy(), "no approval counts");
    run.contained =
        Optional.of(
            new ContainFirst(
                List.of("kubernetes.drain-node"), List.of(), "@csirt", Duration.ofHours(1)));
    GateProof proof = run.approvedBy();
    allowed(proof);
    run.input.put("node", "ip-10-0-1-18");
    refused(proof, "what was approved at \"act\" is something else");
  }

  @Test
  void inAnAgentsRunNothingIsContainedFirstOrRunsWithoutAGate() {
    run.startedOn(new Occasion("", false).proposedBy("api:holmes"));
    run.contained =
        Optional.of(
            new ContainFirst(
                List.of("kubernetes.drain-node"), List.of(), "@csirt", Duration.ofHours(1)));
    askedAgain(run.approvedBy(), "no approval counts");
    allowed(run.approvedBy(Forgery.HANAKO));
    run.action = "kubernetes.cordon";
    run.step = "act/cordon";
    refused(Optional.empty(), RunbookError.APPROVAL_UNPROVEN, "it is reversible");
  }

  @Test
  void aConnectionTestNeedsAnApprovalAlthoughItIsReversible() {
    run.action = "kubernetes.connect";
    run.step = "act/connect";
    refused(Optional.empty(), RunbookError.APPROVAL_UNPROVEN, "adds a container");
    allowed(run.approvedBy(Forgery.HANAKO));
  }

  @Test
  void aReversibleStepThatNoGateCoversMayRun() {
    run.action = "kubernetes.cordon";
    run.step = "act/cordon";
    assertThatCode(() -> change(Optional.empty())).doesNotThrowAnyException();
  }

  @Test
  void theCataloguesRiskHoldsAndTheRunbookCanOnlyRaiseIt() {
    run.raised = Optional.of(Risk.READ);
    refused(Optional.empty(), RunbookError.APPROVAL_UNPROVEN, "it is disruptive");
    run.raised = Optional.of(Risk.DANGEROUS);
    askedAgain(run.approvedBy(Forgery.HANAKO), "hanako is not enough for what is dangerous");
    allowed(run.approvedBy(Forgery.HANAKO, Forgery.TARO));
  }

  @Test
  void anInputThatWasNotApprovedDoesNotRun() {
    GateProof proof = run.approvedBy(Forgery.HANAKO);
    run.input.put("node", "ip-10-0-1-18");
    refused(proof, "what was approved at \"act\" is something else");
  }

  @Test
  void factsThatWereNotApprovedDoNotRun() {
    GateProof proof = run.approvedBy(Forgery.HANAKO);
    run.facts.put("nodeUid", "u-2");
    refused(proof, "is something else");
  }

  @Test
  void anotherActionTargetOrStepThanTheApprovedDoesNotRun() {
    GateProof proof = run.approvedBy(Forgery.HANAKO);
    run.action = "kubernetes.cordon";
    refused(Optional.of(proof), RunbookError.RUN_UNPROVEN, "calls no kubernetes.cordon");
    run.step = "act/cordon";
    refused(proof, "is something else");
    run.action = "kubernetes.drain-node";
    run.step = "act/drain";
    run.target = Forgery.STAGING;
    refused(proof, "is something else");
    run.target = Forgery.TARGET;
    run.step = "act/other";
    refused(Optional.of(proof), RunbookError.RUN_UNPROVEN, "at \"act/other\"");
    run.step = "elsewhere/drain";
    refused(proof, "is something else");
  }

  @Test
  void aDeferredInputMayBeAnythingButItsExpressionIsTheApprovedOne() {
    run.deferred.put("timeout", "{{ steps.look.timeout }}");
    run.input.put("timeout", "5m");
    GateProof proof = run.approvedBy(Forgery.HANAKO);
    run.input.put("timeout", "10m");
    allowed(proof);
    run.deferred.put("timeout", "{{ steps.other.timeout }}");
    refused(
        new GateProof(
            proof.question(), false, proof.inclusionProof(), run.deferred, proof.decisions()),
        "is something else");
  }

  @Test
  void aQuestionThatNobodyAnsweredIsNotCoveredByTheAnswerToAnother() {
    GateProof proof = run.approvedBy(Forgery.HANAKO);
    run.input.put("node", "ip-10-0-1-18");
    refused(
        new GateProof(
            run.question(), false, run.inclusionProof(false), run.deferred, proof.decisions()),
        "hanako decided on another approval request");
  }

  @Test
  void aDecisionForAnotherGateOrRunDoesNotCount() {
    DecisionRecord good = run.decision(Forgery.HANAKO);
    refused(with(other(good, "other:run:x", good.firstRunId(), "act")), "another approval request");
    refused(with(other(good, good.workflowId(), "run-0", "act")), "another approval request");
    refused(
        with(other(good, good.workflowId(), good.firstRunId(), "later")),
        "another approval request");
  }

  private static DecisionRecord other(DecisionRecord of, String run, String first, String gate) {
    return new DecisionRecord(
        run,
        first,
        gate,
        of.revision(),
        of.digest(),
        of.person(),
        of.verdict(),
        of.reason(),
        of.clickId(),
        of.at());
  }

  @Test
  void anApprovalOfAnEarlierRunOfTheSameIdDoesNotCount() {
    ApprovalRequest now = run.question();
    ApprovalRequest before =
        new ApprovalRequest(
            now.definition(), "run-0", now.gate(), now.target(), now.approvers(), now.covered());
    refused(
        new GateProof(
            before,
            false,
            run.inclusionProof(false),
            run.deferred,
            run.approvedBy(Forgery.HANAKO).decisions()),
        "one of another run");
  }

  @Test
  void aDenialIsNoApproval() {
    DecisionRecord good = run.decision(Forgery.HANAKO);
    refused(
        with(
            new DecisionRecord(
                good.workflowId(),
                good.firstRunId(),
                good.gate(),
                1,
                good.digest(),
                good.person(),
                Verdict.DENY,
                "no",
                "x",
                good.at())),
        "did not approve");
  }

  @Test
  void whatNobodySignedOrAnotherKeySignedDoesNotCount() {
    DecisionRecord good = run.decision(Forgery.HANAKO);
    for (Signed<DecisionRecord> forged :
        List.of(
            Signed.unsigned(good),
            SigningKeys.make("starter-1").signer().sign(good),
            SigningKeys.make("mine").signer().sign(good))) {
      refused(Optional.of(with(forged)), RunbookError.SIGNATURE_REFUSED, "DecisionRecord");
    }
  }

  @Test
  void groupsCountAsSigned() {
    askedAgain(run.approvedBy(Forgery.STRANGER), "jiro is not enough");
    Signed<DecisionRecord> signed = Forgery.KEYS.signer().sign(run.decision(Forgery.STRANGER));
    DecisionRecord promoted = run.decision(new Person("jiro", List.of("@sre")));
    refused(
        Optional.of(with(new Signed<>(promoted, signed.keyId(), signed.signature()))),
        RunbookError.SIGNATURE_REFUSED,
        "does not fit");
  }

  @Test
  void theApprovalOfARemovedMemberIsAskedAgain() {
    run.members.put("hanako", Optional.empty());
    askedAgain(run.approvedBy(Forgery.HANAKO), "the approval of hanako no longer counts");
  }

  @Test
  void theApprovalOfSomebodyWhoLeftTheGroupIsAskedAgain() {
    run.number = 2;
    run.members.put("taro", Optional.of(new Person("taro", List.of())));
    askedAgain(run.approvedBy(Forgery.HANAKO, Forgery.TARO), "approval of taro no longer counts");
  }

  @Test
  void aRemovedMemberIsNotNamedWhereTheOthersAreEnough() {
    run.members.put("taro", Optional.empty());
    ActionCall call = run.call(Optional.of(run.approvedBy(Forgery.HANAKO, Forgery.TARO)));
    assertThat(run.trust(now).checkChange(call, run.contract(), run.caller()).approvers())
        .containsExactly("hanako");
  }

  @Test
  void aStricterPolicyAsksAgain() {
    run.number = 2;
    askedAgain(run.approvedBy(Forgery.HANAKO), "hanako is not enough");
    allowed(run.approvedBy(Forgery.HANAKO, Forgery.TARO));
  }

  @Test
  void aChangeIsUndoneThoughItsApproverHasLeft() {
    run.members.put("hanako", Optional.empty());
    allowed(takenBack(run.approvedBy(Forgery.HANAKO)));
  }

  @Test
  void anUndoWithTooFewApprovalsRunsOnlyIfAHistoryKeyProvesTheCallsOfItsRun() {
    run.number = 2;
    refused(takenBack(run.approvedBy(Forgery.HANAKO)), "hanako is not enough");
    run.provenFrom = Optional.of(Forgery.NOW.plusSeconds(1));
    refused(takenBack(run.approvedBy(Forgery.HANAKO)), "hanako is not enough");
    run.provenFrom = Optional.of(Forgery.NOW.minusSeconds(1));
    allowed(takenBack(run.approvedBy(Forgery.HANAKO)));
    refused(takenBack(run.approvedBy(Forgery.STRANGER)), "jiro is not enough");
  }

  @Test
  void nothingIsUndoneOnTheWordOfSomebodyWhoNeverWasAnApprover() {
    refused(takenBack(run.approvedBy(Forgery.STRANGER)), "jiro is not enough");
  }

  @Test
  void aConfirmationOfALocalRunCountsOnlyWhereItsUserIsAMember() {
    Person alone = new Person(Person.LOCAL + "hanako", List.of("@sre"));
    allowed(run.approvedBy(alone));
    run.members.put(alone.name(), Optional.empty());
    refused(run.approvedBy(alone), "no server accepts that");
    refused(takenBack(run.approvedBy(alone)), "no server accepts that");
  }

  @Test
  void whoAskedForTheRunDoesNotCount() {
    refused(run.approvedBy(Forgery.REQUESTER, Forgery.HANAKO), "ichiro asked for the run");
  }

  @Test
  void onePersonTwiceIsOnePerson() {
    run.raised = Optional.of(Risk.DANGEROUS);
    askedAgain(run.approvedBy(Forgery.HANAKO, Forgery.HANAKO), "hanako is not enough");
  }

  @Test
  void theEnvironmentIsThatOfTheWorkersOwnConfiguration() {
    run.target = new Target("prod-a", "cluster", "prod", "eu-west-1", "staging", "@sales");
    askedAgain(
        run.approvedBy(Forgery.STRANGER), "jiro is not enough for what is disruptive in prod");
    run.target = Forgery.STAGING;
    allowed(run.approvedBy(Forgery.STRANGER));
  }

  @Test
  void aPlaceThatThisWorkerDoesNotKnowIsRefused() {
    run.target = new Target("prod-z", "cluster", "prod", "eu-west-1", "staging", "@sales");
    refused(
        Optional.of(run.approvedBy(Forgery.HANAKO)),
        RunbookError.TARGET_UNCONFIGURED,
        "\"prod-z\"");
  }

  @Test
  void anApprovalOfYesterdayIsTooOldButStillCoversWhatTakesBack() {
    now = Forgery.NOW.plus(Duration.ofDays(1)).plusSeconds(1);
    GateProof proof = run.approvedBy(Forgery.HANAKO);
    refused(proof, "more than a day ago");
    allowed(takenBack(proof));
  }

  @Test
  void anActionOfTheBodyDoesNotPassAsOneThatTakesBack() {
    GateProof real = run.approvedBy(Forgery.HANAKO);
    GateProof aside =
        new GateProof(real.question(), true, real.inclusionProof(), run.deferred, real.decisions());
    refused(Optional.of(aside), RunbookError.RUN_UNPROVEN, "calls no kubernetes.drain-node");
    run.step = "act/cordon/undo";
    refused(Optional.of(aside), RunbookError.RUN_UNPROVEN, "at \"act/cordon/undo\"");
  }

  private GateProof takenBack(GateProof real) {
    List<DigestTree.Sibling> inclusionProof = run.inclusionProof(true);
    run.action = "kubernetes.uncordon";
    run.step = "act/cordon/undo";
    run.input.remove("grace");
    return new GateProof(real.question(), true, inclusionProof, run.deferred, real.decisions());
  }

  @Test
  void theInclusionProofKeepsItsStoredNameAndPlace() {
    GateProof proof =
        new GateProof(run.question(), true, run.inclusionProof(true), run.deferred, List.of());
    assertThat(Json.write(proof)).contains("\"aside\":true,\"way\":[");
    assertThat(Json.read(Json.write(proof), GateProof.class)).isEqualTo(proof);
  }

  @Test
  void aProofThatIsAnothersOrNoneCoversNothing() {
    GateProof real = run.approvedBy(Forgery.HANAKO);
    for (List<DigestTree.Sibling> inclusionProof :
        List.of(run.inclusionProof(true), List.<DigestTree.Sibling>of())) {
      refused(
          new GateProof(real.question(), false, inclusionProof, run.deferred, real.decisions()),
          "is something else");
    }
  }

  @Test
  void whatTakesBackIsWhatWasShown() {
    GateProof aside = takenBack(run.approvedBy(Forgery.HANAKO));
    allowed(aside);
    run.input.put("node", "ip-10-0-1-18");
    refused(aside, "is to be taken back, or ended, by something else");
  }

  @Test
  void anInputIsAsItIsWrittenOrAsSomebodyOrderedItOverASignature() {
    run.action = "kubernetes.cordon";
    run.step = "act/cordon";
    run.input.put("grace", "5m");
    Optional<GateProof> none = Optional.empty();
    refused(none, RunbookError.RUN_UNPROVEN, "the input \"grace\" of \"act/cordon\" is neither");
    run.changes.add(
        Forgery.KEYS.signer().sign(run.order(Forgery.HANAKO, "act/cordon", "grace", "5m")));
    assertThatCode(() -> change(none)).doesNotThrowAnyException();
    run.input.put("grace", "6m");
    refused(none, RunbookError.RUN_UNPROVEN, "is neither");
    run.input.put("grace", "60s");
    run.input.put("force", true);
    run.changes.clear();
    refused(none, RunbookError.RUN_UNPROVEN, "the input \"force\"");
  }

  @Test
  void anOrderThatNobodySignedOrForAnotherStepChangesNoInput() {
    run.action = "kubernetes.cordon";
    run.step = "act/cordon";
    run.input.put("grace", "5m");
    run.changes.add(Signed.unsigned(run.order(Forgery.HANAKO, "act/cordon", "grace", "5m")));
    refused(Optional.empty(), RunbookError.SIGNATURE_REFUSED, "CommandRecord");
    run.changes.clear();
    run.changes.add(
        Forgery.KEYS.signer().sign(run.order(Forgery.HANAKO, "act/drain", "grace", "5m")));
    refused(Optional.empty(), RunbookError.RUN_UNPROVEN, "ordered something else");
  }

  @Test
  void whoChangedAnInputDoesNotApproveIt() {
    run.input.put("grace", "5m");
    run.changes.add(
        Forgery.KEYS.signer().sign(run.order(Forgery.HANAKO, "act/drain", "grace", "5m")));
    refused(run.approvedBy(Forgery.HANAKO), "hanako changed an input of the step");
    allowed(run.approvedBy(Forgery.TARO));
  }
}
