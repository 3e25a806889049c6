package dev.tasuki.activities.trust;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.approval.ApprovalRequest;
import dev.tasuki.protocol.approval.DigestTree;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedActions;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A run that is as it should be, in every part that a test may then forge. The fields are what the
 * call is made of.
 */
final class Forgery implements RunHistories {
  static final Instant NOW = Instant.parse("2026-11-28T12:00:00Z");
  static final String RUN = "node-replace:prod-a:7f3ak29q5d";
  static final String QUEUE = "tasuki";
  static final SigningKeys KEYS = SigningKeys.make("starter-1");
  static final Target TARGET =
      new Target("prod-a", "cluster", "prod", "eu-west-1", "production", "@sre");
  static final Target STAGING =
      new Target("stage-a", "cluster", "stage", "eu-west-1", "staging", "@sre");
  static final Person HANAKO = new Person("hanako", List.of("@sre"));
  static final Person TARO = new Person("taro", List.of("@sre"));
  static final Person STRANGER = new Person("jiro", List.of("@sales"));
  static final Person REQUESTER = new Person("ichiro", List.of("@sre"));
  static final PinnedRunbook RUNBOOK =
      pinned(
          "node-replace",
          new TreeMap<>(
              Map.of(
                  "drain-only",
                  pinned("drain-only", new TreeMap<>(), "kubernetes.drain-node").definition())),
          "kubernetes.drain-node",
          "kubernetes.cordon",
          "kubernetes.connect");
  static final PinnedRunbook CHILD = RUNBOOK.child("drain-only", Target.none());

  final Map<String, ExecutionStart> beginnings = new HashMap<>();
  final Map<String, ChildOrder> orders = new HashMap<>();
  PinnedRunbook runbook = RUNBOOK;
  StartRecord start = start(RUN, runbook, Mode.EXECUTE);
  Signed<StartRecord> signed = KEYS.signer().sign(start);
  String action = "kubernetes.drain-node";
  String step = "act/drain";
  Target target = TARGET;
  SortedMap<String, Object> input = new TreeMap<>(Map.of("node", "ip-10-0-1-17", "grace", "60s"));
  List<Signed<CommandRecord>> changes = new ArrayList<>();
  SortedMap<String, Object> facts = new TreeMap<>(Map.of("nodeUid", "u-1"));
  SortedMap<String, String> deferred = new TreeMap<>();
  Optional<Risk> raised = Optional.empty();

  /** Approvers saw the facts although some inputs were not known yet. */
  boolean previewedEarly;

  /** What this worker lets begin without an approval. */
  Optional<ContainFirst> contained = Optional.empty();

  /** That of its incident now. */
  Optional<String> severity = Optional.empty();

  /** As this worker's tasuki.yml has them now, by name; anybody else is as signed. */
  final Map<String, Optional<Person>> members = new HashMap<>();

  /** How many of the owner have to approve what is disruptive in production. */
  int number = 1;

  /** {@code keys.history.required-from}. */
  Optional<Instant> provenFrom = Optional.empty();

  String firstRunId = "run-1";
  Instant since = NOW;

  private static PinnedRunbook pinned(
      String id, SortedMap<String, RunbookDefinition> runs, String... actions) {
    RunbookDefinition definition =
        new RunbookDefinition(
            id,
            "Replace a node",
            "node",
            "@sre",
            Optional.empty(),
            TargetKind.CLUSTER,
            Duration.ofHours(2),
            List.of(),
            List.of(),
            Cover.NONE,
            new TreeMap<>(),
            List.of(new Phase(PhaseName.STEPS, List.of(group(actions)))));
    PinnedActions facts = new PinnedActions(StandardCatalogue.get());
    for (String name : actions) {
      facts.add(name, new TreeMap<>());
    }
    return new PinnedRunbook(definition, new TreeMap<>(), runs, facts.facts());
  }

  /** {@code act}, and in it a step for each action, named by its last word. */
  private static Step group(String... actions) {
    return new Step.Group(
        Step.Head.of("act", OnFailure.HOLD),
        Arrays.stream(actions).map(Forgery::step).toList(),
        Cover.NONE,
        Optional.empty(),
        OnTimeout.HOLD);
  }

  private static Step step(String action) {
    String id = action.replace("kubernetes.", "").replace("-node", "");
    return new ActionBuilder(Step.Head.of(id, OnFailure.HOLD), action)
        .with(
            new TreeMap<>(
                Map.of("node", "${params.node}", "timeout", "${params.timeout}", "grace", "60s")))
        .build();
  }

  static StartRecord start(String run, PinnedRunbook runbook, Mode mode) {
    return new StartRecord(
        run,
        runbook.digest(),
        new TreeMap<>(),
        TARGET,
        REQUESTER,
        mode,
        "it is ill",
        Optional.empty(),
        NOW);
  }

  /** It is started in an incident of this severity. */
  Forgery startedAt(String word) {
    return startedOn(new Occasion("INC-2026-0001", false, Optional.empty(), Optional.of(word)));
  }

  Forgery startedOn(Occasion occasion) {
    start =
        new StartRecord(
            RUN,
            runbook.digest(),
            new TreeMap<>(),
            TARGET,
            REQUESTER,
            Mode.EXECUTE,
            "",
            Optional.empty(),
            NOW,
            Optional.empty(),
            Optional.of(occasion));
    signed = KEYS.signer().sign(start);
    return begun();
  }

  /** Temporal has it as it was started, 2 seconds after it was signed. */
  Forgery begun() {
    put(beginning(Optional.empty()));
    return this;
  }

  ExecutionStart beginning(Optional<ExecutionStart.Parent> parent) {
    return new ExecutionStart(
        start.workflowId(),
        "run-1",
        runbook.definition().id(),
        QUEUE,
        "run-1",
        NOW.plusSeconds(2),
        Optional.of(new ExecutionStart.Input(signed, runbook)),
        Json.digest(start),
        parent,
        0);
  }

  void put(ExecutionStart beginning) {
    beginnings.put(beginning.workflowId() + " " + beginning.runId(), beginning);
  }

  @Override
  public Optional<ExecutionStart> beginning(String workflowId, String runId) {
    return Optional.ofNullable(beginnings.get(workflowId + " " + runId));
  }

  @Override
  public Optional<ChildOrder> childOrder(String workflowId, String runId, String child) {
    return Optional.ofNullable(orders.get(workflowId + " " + runId + " " + child));
  }

  Caller caller() {
    return new Caller(start.workflowId(), "run-1");
  }

  ApprovalRequest question() {
    return new ApprovalRequest(
        start.definitionDigest(), firstRunId, "act", TARGET, List.of(), covered().root());
  }

  /** The step, and what would take the cordon back. */
  private DigestTree covered() {
    GateStep asked =
        new GateStep(
            step,
            action,
            target,
            known(),
            deferred,
            deferred.isEmpty() || previewedEarly ? facts : none());
    GateStep back =
        new GateStep(
            "act/cordon/undo",
            "kubernetes.uncordon",
            target,
            new TreeMap<>(Map.of("node", "ip-10-0-1-17")),
            new TreeMap<>(),
            new TreeMap<>());
    return new DigestTree(List.of(asked.leaf(false), back.leaf(true)));
  }

  List<DigestTree.Sibling> inclusionProof(boolean aside) {
    return covered().proof(aside ? 1 : 0);
  }

  private SortedMap<String, Object> known() {
    SortedMap<String, Object> known = new TreeMap<>(input);
    known.keySet().removeAll(deferred.keySet());
    return known;
  }

  private static SortedMap<String, Object> none() {
    return new TreeMap<>();
  }

  DecisionRecord decision(Person person) {
    return new DecisionRecord(
        start.workflowId(),
        firstRunId,
        "act",
        1,
        question().digest(),
        person,
        Verdict.APPROVE,
        "",
        "click-" + person.name(),
        NOW);
  }

  /** An order to run the step with another input. */
  CommandRecord order(Person person, String at, String input, Object value) {
    return new CommandRecord(
        start.workflowId(),
        firstRunId,
        at,
        1,
        WayOn.RETRY,
        false,
        person,
        "",
        "click-order",
        NOW,
        new TreeMap<>(Map.of(input, value)),
        "");
  }

  GateProof approvedBy(Person... people) {
    return new GateProof(
        question(),
        false,
        inclusionProof(false),
        deferred,
        List.of(people).stream().map(p -> KEYS.signer().sign(decision(p))).toList());
  }

  ActionCall call(Optional<GateProof> approval) {
    return new ActionCall(
            input,
            target,
            new RunReference(start.workflowId(), firstRunId, runbook.definition().id()),
            start.mode(),
            step,
            1,
            1,
            Optional.of(facts),
            Optional.empty(),
            approval,
            raised,
            new Lineage(Optional.of(firstRunId), since),
            List.of())
        .changedBy(changes);
  }

  ContractFacts contract() {
    return contractOf(action);
  }

  ContractFacts contractOf(String name) {
    return StandardCatalogue.get().find(name).orElseThrow().facts(input);
  }

  /**
   * One approval of the owner in production, two from dangerous up or at SEV1, anybody's in
   * staging.
   */
  Trust trust(Instant now) {
    return new Trust(
        KEYS.verifier(),
        this,
        request ->
            new GatePolicy(
                request.target().environment().equals("staging")
                    ? List.of(List.of("@sales", "@sre"))
                    : request.risk().atLeast(Risk.DANGEROUS)
                            || request.severity().equals(Optional.of("SEV1"))
                        ? List.of(List.of("@sre"), List.of("@sre"))
                        : Collections.nCopies(number, List.of(request.target().owner())),
                Duration.ofHours(1),
                Duration.ofHours(1),
                List.of(),
                Optional.empty(),
                contained),
        (signed, _, _, _) -> members.getOrDefault(signed.name(), Optional.of(signed)),
        provenFrom,
        name ->
            List.of(TARGET, STAGING).stream()
                .filter(place -> place.name().equals(name))
                .findFirst(),
        _ -> severity,
        (_, _, _, _, _) -> {},
        QUEUE,
        () -> now);
  }
}
