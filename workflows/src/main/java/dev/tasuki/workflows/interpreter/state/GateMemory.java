package dev.tasuki.workflows.interpreter.state;

import static com.google.common.base.Preconditions.checkState;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.collect.Comparators;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.approval.ApprovalRequest;
import dev.tasuki.protocol.approval.DigestTree;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.view.parts.ApprovalWindow;
import dev.tasuki.runs.view.parts.ApprovedTime;
import dev.tasuki.runs.view.parts.CleanupStep;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The state of one gate. Only the package {@code gates}, which has the diagram, calls its
 * transitions and those of its {@link RequestContents}. An impossible transition throws.
 */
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

  @JsonUnwrapped public final RequestContents contents = new RequestContents();

  private State state = State.CLOSED;
  private int revision;
  private String digest = "";
  private Optional<ApprovalRequest> question = Optional.empty();
  private Optional<GatePolicy> policy = Optional.empty();
  private Optional<GatePolicy> passedBy = Optional.empty();

  /** The lines of each revision of the request, kept to show approvers what has changed. */
  private final SortedMap<Integer, List<String>> asked = new TreeMap<>();

  /** The translatable lines of {@link #asked}, keyed by their English text. */
  private final SortedMap<String, Text> askedTexts = new TreeMap<>();

  /** The digest of each revision. */
  private final SortedMap<Integer, String> digests = new TreeMap<>();

  /** The approvals of each passed revision, which a later rollback still needs as proof. */
  private final SortedMap<Integer, Passage> passages = new TreeMap<>();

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
  private final List<String> waiters = new ArrayList<>();

  /** Whether a reset of the run has invalidated the approvals. */
  private boolean resetSince;

  /** The reason, other than a reset, why earlier approvals are no longer valid. */
  @WithEnglish("voided")
  private Optional<Text> voidedText = Optional.empty();

  @WithEnglish("differences")
  private List<Text> differenceTexts = List.of();

  private final List<Signed<DecisionRecord>> decisions = new ArrayList<>();
  private Optional<Instant> opened = Optional.empty();
  private Optional<Instant> expires = Optional.empty();
  private Optional<Instant> passed = Optional.empty();
  private Optional<String> timer = Optional.empty();

  /** Present if the request is that of a rollout. */
  private Optional<ApprovalWindow> window = Optional.empty();

  /** Until when the run has worked under the approval of a rollout, without a long standstill. */
  private Optional<Instant> worked = Optional.empty();

  private int reminders;

  /** Whether the first deadline has passed, and the escalation groups were paged. */
  private boolean escalated;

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

  public State state() {
    return state;
  }

  public boolean isOpen() {
    return state == State.OPEN;
  }

  public boolean hasPassed() {
    return state == State.PASSED;
  }

  /** How many requests have been opened. */
  public int revision() {
    return revision;
  }

  /** Whether the decision is about the latest request. */
  public boolean isMeantBy(DecisionRecord decision) {
    return decision.revision() == revision && decision.digest().equals(digest);
  }

  /** The revision that an approver saw. Revisions that cover the same changes share a digest. */
  public int revisionSeenBy(DecisionRecord decision) {
    return digests.entrySet().stream()
        .filter(it -> it.getValue().equals(decision.digest()))
        .map(Map.Entry::getKey)
        .reduce((one, later) -> one == decision.revision() ? one : later)
        .orElse(decision.revision());
  }

  public Optional<List<String>> linesOf(int opened) {
    return Optional.ofNullable(asked.get(opened));
  }

  /** The policy of the latest request, once it is known. */
  public Optional<GatePolicy> policy() {
    return policy;
  }

  public List<String> waiters() {
    return List.copyOf(waiters);
  }

  public List<Signed<DecisionRecord>> decisions() {
    return List.copyOf(decisions);
  }

  public SortedMap<Integer, Passage> passages() {
    return Collections.unmodifiableSortedMap(passages);
  }

  public Optional<Instant> expires() {
    return expires;
  }

  public Optional<String> timer() {
    return timer;
  }

  public boolean canEscalate() {
    return !escalated && !policy.orElseThrow().escalation().isEmpty();
  }

  /** When the approval lapses. Only that of a rollout can last longer than this. */
  public Instant lapses(Supplier<Duration> validFor) {
    return window.isPresent() ? rolloutLapses() : passed.orElseThrow().plus(validFor.get());
  }

  /** Notes work under the current approval. It does not revive one that had lapsed before. */
  public void workedBetween(Instant from, Instant to) {
    if (window.isPresent() && passed.isPresent() && !from.isAfter(rolloutLapses())) {
      worked = Optional.of(to);
    }
  }

  /** When the approval of a rollout lapses, unless the run works before then. */
  private Instant rolloutLapses() {
    Instant last = Comparators.max(passed.orElseThrow(), worked.orElse(Instant.MIN));
    return Comparators.min(
        last.plus(window.orElseThrow().standstill()), passed.get().plus(window.get().longest()));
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
      String path,
      String confirm,
      List<CleanupStep> cleanups,
      List<ExcludedApprover> excluded,
      Optional<ApprovedTime> time) {
    return new OpenApproval(
        path,
        revision,
        digest,
        contents.askWithLines(),
        Risk.ofWord(contents.risk()),
        contents.parts().stream().map(Part::shown).toList(),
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
        BoundPart.folded(contents.bound()),
        time);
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

  public void addDifferences(List<Text> more) {
    differenceTexts = Stream.concat(differenceTexts.stream(), more.stream()).toList();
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

  // The transitions follow, in the order in which a request goes through them.

  /** Begins a new request in any state. The steps that wait for an undecided one wait on. */
  public void prepare() {
    if (!asking()) {
      waiters.clear();
    }
    state = State.PREPARING;
    policy = Optional.empty();
    passed = Optional.empty();
    decisions.clear();
    contents.clear();
  }

  public void join(String waiter) {
    require(asking(), "take a waiting step");
    if (!waiters.contains(waiter)) {
      waiters.add(waiter);
    }
  }

  public void adopt(GatePolicy found) {
    require(isUnopened(), "get another policy");
    policy = Optional.of(found);
  }

  /** Opens the next revision, whose lines are the sentences followed by the values. */
  public void open(
      ApprovalRequest request,
      List<Text> sentences,
      List<String> values,
      Optional<ApprovalWindow> ofRollout,
      Instant now) {
    require(isUnopened() && policy.isPresent() && contents.awaited().isEmpty(), "open");
    state = State.OPEN;
    revision++;
    question = Optional.of(request);
    digest = request.digest();
    digests.put(revision, digest);
    sentences.forEach(sentence -> askedTexts.put(sentence.english(), sentence));
    asked.put(
        revision, Stream.concat(Text.inEnglish(sentences).stream(), values.stream()).toList());
    opened = Optional.of(now);
    window = ofRollout;
    reminders = 0;
    escalated = false;
    contents.forgetOtherFiles();
  }

  public void expireAt(Instant deadline) {
    require(isOpen(), "get a deadline");
    expires = Optional.of(deadline);
  }

  public void waitOn(Optional<String> nextTimer) {
    require(isOpen() || nextTimer.isEmpty(), "have a timer");
    timer = nextTimer;
  }

  public void remind() {
    require(isOpen(), "remind");
    reminders++;
  }

  public void escalate() {
    require(isOpen() && canEscalate(), "escalate");
    escalated = true;
    policy = policy.map(GatePolicy::escalated);
  }

  /** Counts an approval, or is denied. */
  public void count(Signed<DecisionRecord> decision) {
    require(isOpen(), "count a decision");
    decisions.add(decision);
    if (decision.body().verdict() == Verdict.DENY) {
      state = State.DENIED;
    }
  }

  /** Keeps the proof of the current revision for its changes and their rollback. */
  public void pass(Optional<StandingProof> standing, Instant now) {
    require(isOpen(), "pass");
    state = State.PASSED;
    passed = Optional.of(now);
    passedBy = policy;
    passages.put(
        revision,
        new Passage(
            question.orElseThrow(),
            contents.covered(),
            decisions(),
            standing,
            List.copyOf(contents.bound())));
  }

  /** Leaves no proof, so no worker would make a change. */
  public void passInDryRun(Instant now) {
    require(isUnopened(), "pass without a request");
    state = State.PASSED;
    passed = Optional.of(now);
  }

  /** Gives up the request or the approval, in any state. */
  public void close() {
    state = State.CLOSED;
  }

  public void closeAfterReset() {
    require(hasPassed(), "lose its approval");
    state = State.CLOSED;
    resetSince = true;
  }

  /** If one target cannot be evaluated, the gate closes, but its other lookups still return. */
  private boolean isUnopened() {
    return state == State.PREPARING || state == State.CLOSED;
  }

  private void require(boolean possible, String transition) {
    checkState(possible, "This gate cannot %s. Its state is %s.", transition, state);
  }
}
