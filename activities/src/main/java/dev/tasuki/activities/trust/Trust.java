package dev.tasuki.activities.trust;

import dev.tasuki.activities.handler.Proven;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.oneoff.OneOffBounds;
import dev.tasuki.protocol.policy.CurrentApprovers;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Authorizes action calls on a worker. Anyone with access to the Temporal namespace could forge a
 * task, so it verifies that the starter started the run, that the call belongs to that run, and
 * that the required approvers approved it.
 */
public final class Trust implements Credentials {
  private final Verifier verifier;
  private final SignedStarts lineage;
  private final ApprovalCheck approvals;
  private final TargetRule reachable;
  private final Optional<StandingCheck> standing;
  private final Consumer<RunReference> installation;
  private final Supplier<OneOffBounds> oneOff;

  /** Checks that a run may act on a target; see {@link ReachableTargets#check}. */
  @FunctionalInterface
  public interface TargetRule {
    void check(StartRecord signed, String runbook, TargetKind kind, Target target, boolean changes);

    /** See {@link ReachableTargets#checkSystem}. The default puts no limits on drills. */
    default void checkSystem(
        StartRecord signed, String action, Target target, Map<String, Object> input) {}

    /** As {@link ReachableTargets#checkRequester}. */
    default void checkRequester(StartRecord signed) {}
  }

  /** Looks up the current rights of an approver; see {@link CurrentApprovers#of}. */
  @FunctionalInterface
  public interface Approvers {
    Optional<Person> of(Person signed, Instant at, String runbook, Target target);
  }

  /**
   * Creates the checks. Policy, approvers and targets must come from the worker's configuration.
   *
   * @param policy says who may approve a gate
   * @param approvers says whose approvals are still valid
   * @param provenFrom runs that start after this time make only calls that a history key proves
   * @param places looks up a cluster or account by name
   * @param severities looks up an incident's current severity by id; empty if it does not matter
   * @param taskQueue the task queue that runs must be on
   */
  public Trust(
      Verifier verifier,
      RunHistories histories,
      Function<GateRequest, GatePolicy> policy,
      Approvers approvers,
      Optional<Instant> provenFrom,
      Function<String, Optional<Target>> places,
      Function<String, Optional<String>> severities,
      TargetRule reachable,
      String taskQueue,
      InstantSource clock) {
    this.verifier = verifier;
    this.reachable = reachable;
    this.lineage = new SignedStarts(verifier, histories, taskQueue);
    this.approvals =
        new ApprovalCheck(verifier, policy, approvers, provenFrom, places, severities, clock);
    this.standing = Optional.empty();
    this.installation = _ -> {};
    this.oneOff = () -> new OneOffBounds(List.of(), Map.of(), Catalogue.of(List.of()));
  }

  private Trust(
      Trust ordinary,
      Optional<StandingCheck> standing,
      Consumer<RunReference> installation,
      Supplier<OneOffBounds> oneOff) {
    this.verifier = ordinary.verifier;
    this.reachable = ordinary.reachable;
    this.lineage = ordinary.lineage;
    this.approvals = ordinary.approvals;
    this.standing = standing;
    this.installation = installation;
    this.oneOff = oneOff;
  }

  /** The same checks, which also accept standing approvals. */
  public Trust with(StandingCheck check) {
    return new Trust(this, Optional.of(check), installation, oneOff);
  }

  /** The same checks, and one that is given the root of each run that would change a system. */
  public Trust admitting(Consumer<RunReference> check) {
    return new Trust(this, standing, check, oneOff);
  }

  /** The same checks, which also accept the one-off runs that lie within these bounds. */
  public Trust within(Supplier<OneOffBounds> bounds) {
    return new Trust(this, standing, installation, bounds);
  }

  @Override
  public void checkOneOff(ActionCall call, String action, Caller caller) {
    SignedStarts.Origin origin = lineage.of(call, caller);
    List<RunReference> ancestors = lineage.ancestors(caller);
    if (!OneOff.is(call.run().runbook())
        && ancestors.stream().noneMatch(it -> OneOff.is(it.runbook()))) {
      return;
    }
    if (!ancestors.isEmpty()) {
      throw SignedStarts.unproven(Text.of("one-off.not-one-gate"));
    }
    oneOff.get().checkCall(origin.start(), origin.runbook(), call, action);
    WrittenStep.check(origin.runbook(), call, action, ChangedBy.of(call, verifier));
  }

  @Override
  public void checkBeforeSending(ActionCall call) {
    call.approval()
        .filter(proof -> !proof.aside())
        .flatMap(GateProof::standing)
        .ifPresent(proof -> standing.orElseThrow().requireStillInForce(proof));
  }

  @Override
  public Proven checkRun(ActionCall call, Caller caller) {
    return proven(lineage.of(call, caller).start(), caller, false, List.of());
  }

  @Override
  public long failoverVersion(Caller caller) {
    return lineage.failoverVersion(caller);
  }

  @Override
  public void checkContract(
      ActionCall call, ActionContract<?, ?> contract, ContractUse use, Caller caller) {
    PinnedContracts.checkDeclared(lineage.of(call, caller).runbook(), contract, use);
  }

  @Override
  public String code(ActionCall call, String digest, Caller caller) {
    PinnedRunbook runbook = lineage.of(call, caller).runbook();
    return Stream.concat(
            Stream.of(Outline.of(runbook.definition())),
            runbook.guards().values().stream().map(Outline::of))
        .flatMap(outline -> outline.placedSteps().stream())
        .flatMap(placed ->
            placed.step() instanceof Step.Action action
                ? WrittenScript.of(action.action(), action.with()).stream()
                : Stream.empty())
        .flatMap(code -> Stream.concat(Stream.of(code.script()), code.probe().stream()))
        .filter(text -> Json.digestOfText(text).equals(digest))
        .findFirst()
        .orElseGet(() -> Credentials.super.code(call, digest, caller));
  }

  @Override
  public Proven checkStep(ActionCall call, ContractFacts facts, Caller caller) {
    WrittenStep.check(
        lineage.of(call, caller).runbook(), call, facts.action(), ChangedBy.of(call, verifier));
    return checkRun(call, caller);
  }

  @Override
  public Proven checkChange(ActionCall call, ContractFacts facts, Caller caller) {
    SignedStarts.Origin origin = lineage.of(call, caller);
    if (call.mode() != Mode.EXECUTE) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("call.read-only", facts.action(), call.mode().word()));
    }
    if (facts.risk().lasts() && !Bookkeeping.is(facts.action())) {
      installation.accept(lineage.root(caller).orElse(call.run()));
    }
    reachable.checkSystem(lineage.signed(caller), facts.action(), call.target(), call.input());
    ChangedBy changed = ChangedBy.of(call, verifier);
    WrittenStep written = WrittenStep.of(origin.runbook(), call, facts.action(), changed);
    if (facts.action().equals(HttpRequest.NAME)) {
      PinnedContracts.checkRequest(
          origin.runbook().facts(facts.action(), call.input()), facts, written.aside());
    }
    Risk risk = stricter(stricter(facts.risk(), written.risk()), call.risk());
    // A gate that covers only read-only scripts uses the policy for reversible changes.
    Risk asked = risk.changes() ? risk : Risk.REVERSIBLE;
    List<String> approvers =
        approvals.check(
            call,
            facts.action(),
            asked,
            origin.start(),
            changed,
            gate ->
                standing
                    .orElseThrow(() -> StandingCheck.unproven(call))
                    .check(call, facts, gate, caller));
    boolean unattended =
        approvers.isEmpty() || call.approval().flatMap(GateProof::standing).isPresent();
    if (unattended && !written.aside()) {
      reachable.checkRequester(lineage.signed(caller));
    }
    return proven(origin.start(), caller, written.aside(), approvers);
  }

  @Override
  public void checkTarget(ActionCall call, TargetKind kind, boolean changes, Caller caller) {
    reachable.check(
        lineage.signed(caller),
        lineage.root(caller).orElse(call.run()).runbook(),
        kind,
        call.target(),
        changes);
  }

  private Proven proven(StartRecord start, Caller caller, boolean aside, List<String> approvers) {
    return new Proven(
        aside,
        start.accountable().name(),
        approvers,
        lineage.root(caller),
        start.alert(),
        start.occasion(),
        () -> RunnerCalls.secrets(lineage.outermost(caller), lineage.signed(caller).parameters()),
        start.parameters());
  }

  private static Risk stricter(Risk known, Optional<Risk> raised) {
    return raised.filter(risk -> risk.atLeast(known)).orElse(known);
  }
}
