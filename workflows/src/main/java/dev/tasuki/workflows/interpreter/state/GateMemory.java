package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.collect.Comparators;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.approval.ApprovalRequest;
import dev.tasuki.protocol.approval.DigestTree;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.view.parts.ApprovalWindow;
import dev.tasuki.runs.view.parts.CleanupStep;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

@JsonFields
public final class GateMemory {
  public static final Text RESET = Text.of("approval.void-after-reset");

  public enum State {
    /** Previews and policy are awaited. */
    @JsonProperty("preparing")
    PREPARING,
    @JsonProperty("open")
    OPEN,
    @JsonProperty("passed")
    PASSED,
    @JsonProperty("denied")
    DENIED,
    @JsonProperty("closed")
    CLOSED
  }

  public State state = State.CLOSED;
  public int revision;
  public String digest = "";
  public Optional<ApprovalRequest> question = Optional.empty();
  public String ask = "";
  public String risk = "";
  public Optional<GatePolicy> policy = Optional.empty();

  private Optional<GatePolicy> passedBy = Optional.empty();

  /** Steps whose previews are still awaited. */
  public List<String> awaited = new ArrayList<>();

  /** The steps that the approval request covers, in order. */
  public List<Part> parts = new ArrayList<>();

  /** The steps of the previous request, kept while the next one waits for the premise check. */
  public List<Part> before = new ArrayList<>();

  /** The undo and {@code finally} steps that the request also covers; set once it is open. */
  public List<Aside> asides = new ArrayList<>();

  /** The lines of each revision of the request, kept to show approvers what has changed. */
  public SortedMap<Integer, List<String>> asked = new TreeMap<>();

  /** The translatable lines of {@link #asked}, keyed by their English text. */
  public SortedMap<String, Text> askedTexts = new TreeMap<>();

  /** The digest of each revision. */
  public SortedMap<Integer, String> digests = new TreeMap<>();

  /** The approvals of each passed revision, which a later rollback still needs as proof. */
  public SortedMap<Integer, Passage> passages = new TreeMap<>();

  /** The steps that the digest of the open approval request covers. */
  public List<Covered> covered = new ArrayList<>();

  /** Where the steps of the latest request go, and the files that they call. */
  public List<BoundPart> bound = new ArrayList<>();

  /** What a worker has found in place of approved files, until the next request shows it. */
  public List<Rebinding> rebound = new ArrayList<>();

  /** Caches the Merkle tree of each revision. */
  private transient SortedMap<Integer, DigestTree> trees = new TreeMap<>();

  /**
   * One step that an approval request covers.
   *
   * @param leaf see {@link GateStep#leaf}
   * @param deferred the expressions of the inputs that were not known yet, by name
   */
  public record Covered(
      boolean aside, String path, String leaf, SortedMap<String, String> deferred) {}

  /**
   * An approval request that has passed, with the decisions or the standing approval that approved
   * it.
   */
  public record Passage(
      ApprovalRequest question,
      List<Covered> covered,
      List<Signed<DecisionRecord>> decisions,
      Optional<StandingProof> standing,
      List<BoundPart> bound) {}

  /** The steps that wait for the answer. */
  public List<String> waiters = new ArrayList<>();

  /** Whether a reset of the run has invalidated the approvals. */
  public boolean resetSince;

  /** The reason, other than a reset, why earlier approvals are no longer valid. */
  @WithEnglish("voided")
  private Optional<Text> voidedText = Optional.empty();

  @WithEnglish("differences")
  private List<Text> differenceTexts = List.of();

  public List<Signed<DecisionRecord>> decisions = new ArrayList<>();
  public Optional<Instant> opened = Optional.empty();
  public Optional<Instant> expires = Optional.empty();
  public Optional<Instant> passed = Optional.empty();
  public Optional<String> timer = Optional.empty();

  /** Present if the request is that of a rollout. */
  public Optional<ApprovalWindow> window = Optional.empty();

  /** Until when the run has worked under the approval of a rollout, without a long standstill. */
  private Optional<Instant> worked = Optional.empty();

  public int reminders;

  /** Whether the first deadline has passed, and the escalation groups were paged. */
  public boolean escalated;

  /**
   * One step under the gate.
   *
   * @param deferred inputs that depend on a step inside: name → expression, as it is digested
   */
  public record Part(
      String path,
      CoveredStep shown,
      SortedMap<String, Object> input,
      SortedMap<String, String> deferred,
      SortedMap<String, Object> facts,
      boolean looked) {}

  /**
   * An undo or {@code finally} step that the approval also covers.
   *
   * @param path has {@code *} as the index of a loop whose items are unknown
   * @param role {@code undo} or {@code finally}
   * @param at the path of an existing step with the same target
   * @param input the inputs that cannot change before it runs
   * @param deferred the other inputs: name → expression as written
   */
  public record Aside(
      String path,
      String role,
      String action,
      String at,
      SortedMap<String, Object> input,
      SortedMap<String, String> deferred) {}

  /** Notes work under the current approval. It does not revive one that had lapsed before. */
  public void workedBetween(Instant from, Instant to) {
    if (window.isPresent() && passed.isPresent() && !from.isAfter(rolloutLapses())) {
      worked = Optional.of(to);
    }
  }

  /** When the approval of a rollout lapses, unless the run works before then. */
  public Instant rolloutLapses() {
    Instant last = Comparators.max(passed.orElseThrow(), worked.orElse(Instant.MIN));
    return Comparators.min(
        last.plus(window.orElseThrow().standstill()), passed.get().plus(window.get().longest()));
  }

  /** Records that the current revision has passed. */
  public void pass(Optional<StandingProof> standing) {
    passedBy = policy;
    passages.put(
        revision,
        new Passage(
            question.orElseThrow(),
            List.copyOf(covered),
            List.copyOf(decisions),
            standing,
            List.copyOf(bound)));
  }

  public static DigestTree tree(List<Covered> covered) {
    return new DigestTree(covered.stream().map(Covered::leaf).toList());
  }

  /**
   * Finds the latest passed revision that covers a cleanup step. Later requests omit the {@code
   * finally} of a step that has ended, although it can still be retried.
   */
  public int lastPassageOfCleanup(String step) {
    List<String> paths = GateStep.askedAs(step);
    return passages.reversed().entrySet().stream()
        .filter(it ->
            it.getValue().covered().stream()
                .anyMatch(one -> one.aside() && paths.contains(one.path())))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(passages.lastKey());
  }

  /** The proof of approval that a step under this gate passes to its handler. */
  public Optional<GateProof> proof(int passed, String step, boolean aside) {
    return Optional.ofNullable(passages.get(passed))
        .map(passage -> proof(passed, passage, step, aside));
  }

  /** A step that approvers were not shown gets an empty Merkle proof, which the handler rejects. */
  private GateProof proof(int passed, Passage passage, String step, boolean aside) {
    for (String path : GateStep.askedAs(step)) {
      for (int i = 0; i < passage.covered().size(); i++) {
        Covered one = passage.covered().get(i);
        if (one.aside() == aside && one.path().equals(path)) {
          DigestTree tree = trees.computeIfAbsent(passed, _ -> tree(passage.covered()));
          return new GateProof(
              passage.question(),
              aside,
              tree.proof(i),
              one.deferred(),
              passage.decisions(),
              passage.standing());
        }
      }
    }
    return new GateProof(
        passage.question(),
        aside,
        List.of(),
        new TreeMap<>(),
        passage.decisions(),
        passage.standing());
  }

  public Optional<Part> part(String path) {
    return parts.stream().filter(p -> p.path().equals(path)).findFirst();
  }

  /** Who has approved the open approval request so far. */
  public List<Person> approved() {
    return decisions.stream()
        .map(Signed::body)
        .filter(decision -> decision.verdict() == Verdict.APPROVE)
        .map(DecisionRecord::person)
        .toList();
  }

  /** The approvals that the open approval request still needs. */
  public List<List<String>> missing() {
    return Quorum.missing(policy.orElseThrow(), approved());
  }

  /**
   * The open approval request, as users see it.
   *
   * @param confirm what an approver has to type
   */
  public OpenApproval shown(
      String path, String confirm, List<CleanupStep> cleanups, List<ExcludedApprover> excluded) {
    return new OpenApproval(
        path,
        revision,
        digest,
        ask,
        Risk.ofWord(risk),
        parts.stream().map(Part::shown).toList(),
        policy.orElseThrow().approvals(),
        approved().stream().map(Person::name).toList(),
        differences(),
        opened.orElse(Instant.EPOCH),
        expires.orElse(Instant.EPOCH),
        reminders,
        escalated,
        confirm,
        cleanups,
        excluded,
        missing(),
        List.of(),
        window,
        BoundPart.folded(bound));
  }

  /** Who may decide here. A request that could not be prepared has no policy of its own. */
  public Optional<GatePolicy> lastPolicy() {
    return policy.or(() -> passedBy);
  }

  public boolean asking() {
    return state == State.PREPARING || state == State.OPEN;
  }

  /** The reason why the gate's earlier approvals are no longer valid, if any. */
  public List<Text> whyAskedAnew() {
    return resetSince ? List.of(RESET) : voidedText.stream().toList();
  }

  public void voidApprovals(Text why) {
    voidedText = Optional.of(why);
  }

  /** The differences from the previous approval request. */
  public List<Text> differences() {
    return differenceTexts;
  }

  public void askAnew(List<Text> changed) {

    differenceTexts = changed;
    resetSince = false;
    voidedText = Optional.empty();
  }

  /** Returns a line of {@link #asked} in translatable form. */
  public Text askedText(String line) {
    return askedTexts.getOrDefault(line, Text.literal(line));
  }

  /** The standing approval under which a revision has passed, if any. */
  public Optional<StandingProof> standing(int passed) {
    return Optional.ofNullable(passages.get(passed)).flatMap(Passage::standing);
  }
}
