package dev.tasuki.activities.trust;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.StandingEntries;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.protocol.standing.StandingWatch;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.standing.BoundedChange;
import dev.tasuki.runs.standing.RootRun;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.standing.StandingUse;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks gates and changes against standing approvals. It takes the sender and the parameters from
 * the signed start, and the inputs from the call that the handler is about to get.
 */
public final class StandingCheck {
  /** With the fence, a revocation stops new changes as soon as a pause does. */
  private static final Duration FRESH = Duration.ofSeconds(2);

  private final StandingJudge judge;
  private final StandingWatch watch;
  private final SignedStarts starts;
  private final Function<GateRequest, GatePolicy> policy;
  private final Map<String, InForce> readings = new HashMap<>();

  /** A standing approval that was found to be in force at this time. */
  private record InForce(Instant at, StandingApproval approval, List<Person> grantors) {
    boolean isFresh(Instant now) {
      return Duration.between(at, now).abs().compareTo(FRESH) < 0
          && approval.whyOver(now).isEmpty();
    }
  }

  public StandingCheck(
      StandingWatch watch,
      RunHistories histories,
      Function<GateRequest, GatePolicy> policy,
      String taskQueue) {
    this.judge = watch.judge();
    this.watch = watch;
    this.starts = new SignedStarts(judge.verifier(), histories, taskQueue);
    this.policy = policy;
  }

  /** Counts a use of the newest standing approval that covers the gate, or says why none does. */
  public StandingClaim.Verdict claim(StandingClaim claim) {
    Caller caller = starts.executionOf(claim.run());
    StartRecord start = starts.signed(caller);
    RunReference root = starts.root(caller).orElse(claim.run());
    if (judge.settings().rule(root.runbook(), start.target().name()).isEmpty()) {
      return new StandingClaim.Verdict(Optional.empty(), List.of());
    }
    watch.journal().catchUp();
    List<Text> why = new ArrayList<>();
    for (StandingApproval approval : candidates(watch.reconcile(), root, start)) {
      try {
        return new StandingClaim.Verdict(
            Optional.of(countUse(watch.settle(approval), claim, start, root)), List.of());
      } catch (RunbookException e) {
        if (e.error() != RunbookError.APPROVAL_STALE) {
          throw e;
        }
        why.add(e.text());
      }
    }
    return new StandingClaim.Verdict(Optional.empty(), why);
  }

  /**
   * A run keeps to the approval that it has begun with. One that has ended only explains why the
   * run asks.
   */
  private List<StandingApproval> candidates(
      StandingBoard board, RunReference root, StartRecord start) {
    List<StandingApproval> own =
        board.approvals().reversed().stream()
            .filter(it ->
                it.terms().runbook().equals(root.runbook())
                    && it.terms().target().equals(start.target().name()))
            .toList();
    List<StandingApproval> used =
        own.stream().filter(it -> it.useBy(key(root)).isPresent()).toList();
    if (!used.isEmpty()) {
      return used;
    }
    List<StandingApproval> open =
        own.stream().filter(it -> it.whyOver(watch.clock().instant()).isEmpty()).toList();
    return open.isEmpty() ? own.stream().limit(1).toList() : open;
  }

  private StandingProof countUse(
      StandingApproval approval, StandingClaim claim, StartRecord start, RunReference root) {
    StandingRecord request = approval.request().body();
    List<String> grantors =
        requireQuorum(requireInForce(approval, watch.clock().instant()), claim.gate());
    requireWithinBounds(request, start, claim.changes());
    List<Rebinding> moved = judge.differences(approval, claim.bound());
    if (!moved.isEmpty()) {
      throw outside(request.id(), Text.of("standing.moved", Rebinding.inWords(moved).cut(600)));
    }
    if (claim.attended()
        || starts.ancestors(starts.executionOf(claim.run())).stream().anyMatch(this::isAttended)) {
      throw outside(request.id(), Text.of("standing.outside.attended"));
    }
    if (claim.doubt().isPresent()) {
      throw outside(request.id(), claim.doubt().get());
    }
    List<String> objects =
        claim.changes().stream()
            .flatMap(it -> it.objects(claim.run().workflowId()).stream())
            .distinct()
            .toList();
    StandingApproval after =
        count(
            new StandingEvent.Used(
                request.id(),
                approval.revision(),
                key(root),
                claim.run().workflowId(),
                claim.request(),
                objects));
    StandingProof proof =
        new StandingProof(
            approval.request(),
            approval.grants().stream()
                .filter(it -> grantors.contains(it.body().person().name()))
                .toList());
    watch
        .journal()
        .append(StandingEntries.use(proof, after.useBy(key(root)).orElseThrow(), judge.verifier()));
    return proof;
  }

  /**
   * What a responder has entered or ordered in a parent can steer the changes of its child. A
   * parent says so itself, unless an earlier release has started the child.
   */
  private boolean isAttended(RunReference ancestor) {
    return watch.registry().view(ancestor.workflowId()).stream()
        .flatMap(run -> run.answers().stream())
        .anyMatch(answer -> !answer.atGate() && !answer.what().equals(WayOn.PASS.word()));
  }

  /**
   * Checks a change that the approval request in its proof is known to cover.
   *
   * @return who has granted it
   * @throws RunbookException {@code APPROVAL_STALE} if the run has to ask approvers
   */
  List<String> check(ActionCall call, ContractFacts facts, GateRequest gate, Caller caller) {
    GateProof proof = call.approval().orElseThrow();
    StandingProof standing = proof.standing().orElseThrow();
    StandingRecord request = standing.request().body();
    if (standing.grants().isEmpty() || judge.genuine(standing).size() < standing.grants().size()) {
      throw unproven(call);
    }
    BoundedChange change =
        new BoundedChange(
            call.step(),
            facts.action(),
            facts.risk().changes() ? gate.risk() : facts.risk(),
            call.target().name(),
            proof.aside(),
            call.input(),
            List.of(),
            call.approvedFacts().orElseGet(TreeMap::new),
            facts.schema().targetFields());
    requireWithinBounds(request, starts.signed(caller), List.of(change));
    if (proof.aside()) {
      // The history proof shows that the run has passed its gate. A suspension must not stop its
      // rollback.
      return standing.grantors();
    }
    RunReference root = starts.root(caller).orElse(call.run());
    String asked = proof.question().digest();
    InForce now = readWithUse(request.id(), root, asked);
    StandingUse use =
        useOf(now.approval, root, asked)
            .filter(_ -> now.approval.request().body().equals(request))
            .orElseThrow(() -> outside(request.id(), Text.of("standing.outside.use-over")));
    List<String> grantors = requireQuorum(now, gate);
    List<String> objects = change.objects(call.run().workflowId());
    if (!objects.isEmpty()) {
      countObjects(
          request,
          use,
          new StandingEvent.Used(
              request.id(), use.revision(), key(root), call.run().workflowId(), asked, objects));
    }
    return grantors;
  }

  /**
   * Temporal may lose a count, so the journal gets it before the change. The new reading compares
   * the two, and refuses the change if Temporal has lost an earlier object.
   */
  private void countObjects(StandingRecord request, StandingUse before, StandingEvent.Used used) {
    boolean counted = before.objects().containsAll(used.objects());
    StandingUse use = counted ? before : count(used).useBy(used.run()).orElseThrow();
    JournalEntry entry = StandingEntries.objects(request, use, watch.clock().instant());
    if (!counted || watch.journal().recentIds(entry.id()).isEmpty()) {
      watch.journal().append(entry);
      requireInForceAnew(request.id());
    }
  }

  /** Runs directly before a request is sent, however long the handler has prepared it. */
  synchronized void requireStillInForce(StandingProof proof) {
    String id = proof.request().body().id();
    if (freshReading(id).isEmpty()) {
      requireInForceAnew(id);
    }
  }

  private static RootRun key(RunReference root) {
    return new RootRun(root.workflowId(), root.firstRunId());
  }

  private static Optional<StandingUse> useOf(
      StandingApproval approval, RunReference root, String request) {
    return approval
        .useBy(key(root))
        .filter(use -> use.revision() == approval.revision() && use.requests().contains(request));
  }

  /** The calls of a loop share one reading, unless it is too old to have their use. */
  private synchronized InForce readWithUse(String id, RunReference root, String request) {
    if (freshReading(id).flatMap(it -> useOf(it.approval, root, request)).isEmpty()) {
      requireInForceAnew(id);
    }
    return Objects.requireNonNull(readings.get(id));
  }

  private Optional<InForce> freshReading(String id) {
    return Optional.ofNullable(readings.get(id)).filter(it -> it.isFresh(watch.clock().instant()));
  }

  /** Reads Temporal and the journal. If that fails or refuses, no earlier reading is left. */
  private synchronized void requireInForceAnew(String id) {
    Instant now = watch.clock().instant();
    readings.values().removeIf(it -> it.approval.id().equals(id) || !it.isFresh(now));
    StandingApproval approval =
        watch.reconcile().find(id).orElseThrow(() -> outside(id, Text.of("standing.gone")));
    readings.put(id, requireInForce(approval, now));
  }

  /** Throws if the approval is revoked, suspended, expired, replaced or outdated. */
  private InForce requireInForce(StandingApproval approval, Instant now) {
    StandingJudge.Status status = judge.status(approval, now);
    if (status.state() != StandingJudge.State.ACTIVE) {
      throw outside(approval.id(), status.says());
    }
    return new InForce(now, approval, judge.grantors(approval));
  }

  /**
   * An incident's severity, for example, can make this gate stricter than those that were foreseen.
   */
  private List<String> requireQuorum(InForce now, GateRequest gate) {
    if (!Quorum.reached(policy.apply(gate), now.grantors)) {
      throw outside(now.approval.id(), Text.of("standing.outside.quorum"));
    }
    return now.grantors.stream().map(Person::name).toList();
  }

  private void requireWithinBounds(
      StandingRecord request, StartRecord start, List<BoundedChange> changes) {
    if (judge.settings().protectedFrom().filter(start.at()::isAfter).isEmpty()) {
      throw outside(request.id(), Text.of("standing.unprotected"));
    }
    StandingTerms terms = request.terms();
    Optional<Text> why =
        terms
            .whyOutside(start)
            .or(() -> changes.stream().flatMap(it -> terms.whyOutside(it).stream()).findFirst());
    if (why.isPresent()) {
      throw outside(request.id(), why.get());
    }
  }

  /** One at a time, because Temporal takes only ten updates of a workflow at once. */
  private synchronized StandingApproval count(StandingEvent.Used used) {
    try {
      return watch.registry().apply(used);
    } catch (RunbookException e) {
      throw e.error().category().passing() ? e : outside(used.id(), e.text());
    }
  }

  private static RunbookException outside(String id, Text why) {
    return new RunbookException(RunbookError.APPROVAL_STALE, Text.of("standing.outside", id, why));
  }

  static RunbookException unproven(ActionCall call) {
    return new RunbookException(
        RunbookError.APPROVAL_UNPROVEN,
        Text.of("approval.unproven", call.step(), Text.of("standing.not-granted")));
  }
}
