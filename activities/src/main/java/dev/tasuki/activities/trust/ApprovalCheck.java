package dev.tasuki.activities.trust;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.kubernetes.traffic.TestConnection;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.ApprovalRequest;
import dev.tasuki.protocol.approval.DigestTree;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks, against the worker's own policy, that signed approvals cover exactly what a handler is
 * about to do. The run enforces their expiry; this class enforces only {@link #OLDEST}.
 */
final class ApprovalCheck {
  /** The maximum age of a change's newest approval, whatever the run allows. */
  static final Duration OLDEST = Duration.ofDays(1);

  private final Verifier verifier;

  private final Function<GateRequest, GatePolicy> policy;
  private final Trust.Approvers approvers;
  private final Optional<Instant> provenFrom;
  private final Function<String, Optional<Target>> places;
  private final Function<String, Optional<String>> severities;
  private final InstantSource clock;

  ApprovalCheck(
      Verifier verifier,
      Function<GateRequest, GatePolicy> policy,
      Trust.Approvers approvers,
      Optional<Instant> provenFrom,
      Function<String, Optional<Target>> places,
      Function<String, Optional<String>> severities,
      InstantSource clock) {
    this.severities = severities;
    this.verifier = verifier;
    this.policy = policy;
    this.approvers = approvers;
    this.provenFrom = provenFrom;
    this.places = places;
    this.clock = clock;
  }

  /**
   * Checks a change's approval. Only a reversible change outside any gate needs none, and only if
   * no agent started the run, the run is no one-off run, and the change adds no container to a pod.
   *
   * @param standing judges a gate that has passed under a standing approval, in place of its
   *     decisions
   * @return who approved, sorted
   * @throws RunbookException {@code APPROVAL_UNPROVEN}, {@code SIGNATURE_REFUSED}; {@code
   *     APPROVAL_STALE} if genuine approvals no longer satisfy the current members, policy or
   *     severity, so that the run requests approval again
   */
  List<String> check(
      ActionCall call,
      String action,
      Risk risk,
      StartRecord start,
      ChangedBy changed,
      Function<GateRequest, List<String>> standing) {
    if (call.approval().isEmpty()) {
      if (OneOff.is(call.run().runbook())) {
        throw unproven(call, Text.of("one-off.unapproved"));
      }
      if (action.equals(TestConnection.NAME)) {
        throw unproven(call, Text.of("connect.unapproved"));
      }
      if (risk.atLeast(start.agent().isPresent() ? Risk.REVERSIBLE : Risk.DISRUPTIVE)) {
        throw unproven(call, Text.of("approval.missing", risk.word()));
      }
      return List.of();
    }
    GateProof proof = call.approval().get();
    checkApprovalRequest(call, action, proof, start);
    GateRequest asked = request(call, proof.question(), risk, start);
    Optional<String> now =
        start
            .occasion()
            .filter(it -> it.severity().isPresent())
            .map(Occasion::incident)
            .flatMap(severities);
    if (proof.standing().isPresent()) {
      return standing.apply(now.map(asked::at).orElse(asked));
    }
    try {
      return judge(call, action, now.map(asked::at).orElse(asked), start, changed);
    } catch (RunbookException e) {
      if (now.isEmpty()) {
        throw e;
      }
      List<String> names = atAnySeverity(call, action, asked, start, changed).orElseThrow(() -> e);
      // A rollback cannot request approval again, so a changed severity must not block it.
      if (proof.aside()) {
        return names;
      }
      throw new RunbookException(
          RunbookError.APPROVAL_STALE,
          Text.of("approval.severity", now.get(), String.join(", ", names)),
          e);
    }
  }

  /** Returns the approvers, if their approvals satisfy the policy of any severity. */
  private Optional<List<String>> atAnySeverity(
      ActionCall call, String action, GateRequest asked, StartRecord start, ChangedBy changed) {
    for (IncidentSeverity severity : IncidentSeverity.values()) {
      try {
        return Optional.of(judge(call, action, asked.at(severity.word()), start, changed));
      } catch (RunbookException _) {
        // Try the next severity. The caller keeps the error for the current one.
      }
    }
    return Optional.empty();
  }

  private List<String> judge(
      ActionCall call, String action, GateRequest request, StartRecord start, ChangedBy changed) {
    GateProof proof = call.approval().orElseThrow();
    GatePolicy needed = policy.apply(request);
    // A runner needs the names of a script's approvers, even where containment would need none.
    boolean approvedScript = ScriptRules.applyTo(action) && !proof.decisions().isEmpty();
    if (start.agent().isEmpty()
        && !approvedScript
        && needed.contain().filter(rule -> rule.covers(action, proof.aside())).isPresent()) {
      return List.of();
    }
    List<DecisionRecord> decisions = decisions(call, proof);
    List<Approval> signed =
        decisions.stream().map(one -> approval(call, one, start, changed)).toList();
    if (proof.aside()) {
      return checkCleanupApprovals(call, request, needed, signed, start);
    }
    List<Approval> current =
        signed.stream().flatMap(one -> current(one, call, start).stream()).toList();
    if (!enough(needed, current)) {
      List<String> voided =
          signed.stream()
              .filter(one -> counts(one, needed))
              .filter(one -> current(one, call, start).filter(it -> counts(it, needed)).isEmpty())
              .map(one -> one.person().name())
              .toList();
      throw new RunbookException(
          RunbookError.APPROVAL_STALE,
          voided.isEmpty()
              ? notEnough(request, current)
              : Text.of("approval.voided", String.join(", ", voided)));
    }
    checkAge(call, decisions);
    return names(current);
  }

  private static void checkApprovalRequest(
      ActionCall call, String action, GateProof proof, StartRecord start) {
    ApprovalRequest approvalRequest = proof.question();
    if (!approvalRequest.definition().equals(start.definitionDigest())
        || !approvalRequest.firstRunId().equals(call.run().firstRunId())) {
      throw unproven(call, Text.of("approval.other-run"));
    }
    if (proof.aside()) {
      checkAside(call, action, proof);
    } else if (!coversStep(call, action, proof)) {
      throw unproven(call, Text.of("approval.other-change", approvalRequest.gate()));
    }
  }

  /** Whether approvers were shown the call at this path, with these facts. */
  private static boolean covers(
      ActionCall call,
      String action,
      GateProof proof,
      String path,
      SortedMap<String, Object> facts) {
    SortedMap<String, Object> known = new TreeMap<>(call.input());
    known.keySet().removeAll(proof.deferred().keySet());
    GateStep step = new GateStep(path, action, call.target(), known, proof.deferred(), facts);
    return DigestTree.rootOf(step.leaf(proof.aside()), proof.inclusionProof())
        .equals(proof.question().covered());
  }

  /**
   * Checks that an undo or finally step was also shown to approvers, with its action, target and
   * inputs.
   */
  private static void checkAside(ActionCall call, String action, GateProof proof) {
    boolean shown =
        GateStep.askedAs(call.step()).stream()
            .anyMatch(path -> covers(call, action, proof, path, new TreeMap<>()));
    if (!shown) {
      throw unproven(call, Text.of("approval.other-undo", proof.question().gate()));
    }
  }

  /**
   * Whether the approval covers the call that the handler received. If some inputs were not known
   * yet, approvers may have seen no facts, or only the implementation.
   */
  private static boolean coversStep(ActionCall call, String action, GateProof proof) {
    Predicate<SortedMap<String, Object>> coveredWith =
        facts -> covers(call, action, proof, call.step(), facts);
    SortedMap<String, Object> approved = call.approvedFacts().orElseGet(TreeMap::new);
    SortedMap<String, Object> implementation = new TreeMap<>(approved);
    implementation.keySet().retainAll(Set.of(DeclaredAction.IMPLEMENTATION));
    return coveredWith.test(approved)
        || (!proof.deferred().isEmpty()
            && (coveredWith.test(implementation) || coveredWith.test(new TreeMap<>())));
  }

  private List<DecisionRecord> decisions(ActionCall call, GateProof proof) {
    String digest = proof.question().digest();
    List<DecisionRecord> decisions = new ArrayList<>();
    for (Signed<DecisionRecord> signed : proof.decisions()) {
      DecisionRecord decision = verifier.verify(signed);
      if (!decision.workflowId().equals(call.run().workflowId())
          || !decision.firstRunId().equals(call.run().firstRunId())
          || !decision.gate().equals(proof.question().gate())
          || !decision.digest().equals(digest)) {
        throw unproven(call, Text.of("approval.other-request", decision.person().name()));
      }
      if (decision.verdict() != Verdict.APPROVE) {
        throw unproven(call, Text.of("approval.not-given", decision.person().name()));
      }
      decisions.add(decision);
    }
    return decisions;
  }

  private void checkAge(ActionCall call, List<DecisionRecord> decisions) {
    Instant oldest = clock.instant().minus(OLDEST);
    if (decisions.stream().map(DecisionRecord::at).noneMatch(oldest::isBefore)) {
      throw unproven(call, Text.of("approval.too-old"));
    }
  }

  private GateRequest request(
      ActionCall call, ApprovalRequest approvalRequest, Risk risk, StartRecord start) {
    return new GateRequest(
        call.run().runbook(),
        approvalRequest.gate(),
        risk,
        judged(call, approvalRequest),
        approvalRequest.approvers(),
        start.occasion().flatMap(Occasion::severity));
  }

  /**
   * A verified decision.
   *
   * @param alone whether it was given as break-glass, with a reason
   * @param independent false for whoever asked for the run or changed an input of the step
   */
  private record Approval(Person person, Instant at, boolean alone, boolean independent) {}

  private Approval approval(
      ActionCall call, DecisionRecord decision, StartRecord start, ChangedBy changed) {
    String name = decision.person().name();
    if (decision.person().confirmsAlone()) {
      Approval own = new Approval(decision.person(), decision.at(), false, true);
      // Only a worker inside that user's own CLI process accepts a self-confirmation.
      return current(own, call, start)
          .orElseThrow(() -> unproven(call, Text.of("execution.confirmed-alone", name)));
    }
    boolean alone = decision.breakGlass() && !decision.reason().isBlank();
    boolean requester = name.equals(start.requester().name());
    boolean changer = changed.people().contains(name);
    if (requester && (!alone || start.agent().isPresent())) {
      throw unproven(call, Text.of("approval.own-run", name));
    }
    if (changer && !alone) {
      throw unproven(call, Text.of("approval.own-input", name));
    }
    return new Approval(decision.person(), decision.at(), alone, !requester && !changer);
  }

  private Optional<Approval> current(Approval signed, ActionCall call, StartRecord start) {
    return approvers
        .of(signed.person(), signed.at(), call.run().runbook(), start.target())
        .map(person -> new Approval(person, signed.at(), signed.alone(), signed.independent()));
  }

  /**
   * Approvers cannot be asked again about an undo, and a change must not stay in place because its
   * approver has left, so approvals count as they were signed. If calls carry proofs, only a run
   * that passed its gate can make this call, and a rule that has become stricter does not stop it.
   * Without proofs, anyone who can write to Temporal could make the call with too few approvals.
   */
  private List<String> checkCleanupApprovals(
      ActionCall call,
      GateRequest request,
      GatePolicy needed,
      List<Approval> signed,
      StartRecord start) {
    boolean proven = provenFrom.filter(start.at()::isAfter).isPresent();
    if (proven ? signed.stream().noneMatch(one -> counts(one, needed)) : !enough(needed, signed)) {
      throw unproven(call, notEnough(request, signed));
    }
    return names(signed);
  }

  // Only the run knows whether the request was escalated, so escalation groups always count here.
  private static boolean enough(GatePolicy needed, List<Approval> approvals) {
    Map<String, Person> people = new TreeMap<>();
    approvals.stream()
        .filter(Approval::independent)
        .forEach(one -> people.putIfAbsent(one.person().name(), one.person()));
    return approvals.stream().anyMatch(one -> passesAlone(one, needed))
        || Quorum.reached(needed.escalated(), List.copyOf(people.values()));
  }

  private static boolean counts(Approval approval, GatePolicy needed) {
    return passesAlone(approval, needed)
        || (approval.independent() && Quorum.mayDecide(needed.escalated(), approval.person()));
  }

  private static Text notEnough(GateRequest request, List<Approval> approvals) {
    if (approvals.isEmpty()) {
      return Text.of("approval.none-counts", request.risk().word(), request.target().environment());
    }
    return Text.of(
        "approval.not-enough",
        String.join(", ", names(approvals)),
        request.risk().word(),
        request.target().environment());
  }

  private static boolean passesAlone(Approval approval, GatePolicy policy) {
    return approval.alone()
        && policy
            .breakGlass()
            .filter(rule -> approval.person().groups().contains(rule.group()))
            .isPresent();
  }

  /**
   * Takes the owner from the target of the approval request, and the environment from the step's
   * own target.
   */
  private Target judged(ActionCall call, ApprovalRequest approvalRequest) {
    Target own = own(call.target());
    Target asked = own(approvalRequest.target());
    return new Target(
        asked.name(),
        asked.kind(),
        asked.account(),
        asked.region(),
        own.environment(),
        asked.owner());
  }

  /** Looks the target up in this worker's configuration, because the call is not trusted. */
  private Target own(Target named) {
    return named.isPlace()
        ? places
            .apply(named.name())
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_UNCONFIGURED, Text.of("target.unconfigured", named.name())))
        : Target.none();
  }

  private static List<String> names(List<Approval> approvals) {
    return approvals.stream().map(one -> one.person().name()).distinct().sorted().toList();
  }

  private static RunbookException unproven(ActionCall call, Text why) {
    return new RunbookException(
        RunbookError.APPROVAL_UNPROVEN, Text.of("approval.unproven", call.step(), why));
  }
}
