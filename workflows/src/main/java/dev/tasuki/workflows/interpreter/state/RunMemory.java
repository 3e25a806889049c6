package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The whole state of a run. It is plain data, so that continue-as-new can carry it as JSON. */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class RunMemory {
  /** The rules version that the run started with; see {@link RuleChange}. */
  public int semantics;

  public Optional<Instant> started = Optional.empty();
  public Optional<Instant> ended = Optional.empty();
  public SortedMap<String, StepMemory> steps = new TreeMap<>();
  public SortedMap<String, GateMemory> gates = new TreeMap<>();
  public SortedMap<String, FormMemory> forms = new TreeMap<>();
  public SortedMap<String, LockMemory> locks = new TreeMap<>();

  /** The time of the latest lock request. No two requests have the same time. */
  public Instant lastAsked = Instant.EPOCH;

  public List<StoredEvidence> evidence = new ArrayList<>();
  public List<RunProposal> proposals = new ArrayList<>();

  /** Whether any altered value has entered the run. Until then, none has to be traced. */
  public boolean hasAltered;

  /** Whether a result has had a large number, or a list with a null. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean hasApproximable;

  /** The run's outputs, encoded by {@link Kept}. */
  public Optional<Object> outputs = Optional.empty();

  /** The undo stack, in order of registration. A rollback starts from its end. */
  public List<Undoable> stack = new ArrayList<>();

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedMap<String, CleanUpMemory> cleanUps = new TreeMap<>();

  /** Warnings about what could not be closed or stopped. They share keys with {@link #cleanUps}. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedMap<String, Text> leftOpen = new TreeMap<>();

  /** Calls and timers that are under way, by id. */
  public SortedMap<String, Pending> pending = new TreeMap<>();

  public int sequence;

  /** The timestamp that identifies the latest attempt at a change; see {@link SentAttempts}. */
  public long lastSent;

  /** The timestamp of the attempt that revealed the latest reset or history loss. */
  public long lossFound;

  /** When the run last learned of a reset or a history loss, on the scale of {@link #lastSent}. */
  public long lossNoticed;

  /** The run has learned of a failover, and nobody has approved or ordered anything since. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean mayHaveLostAbort;

  /** The next steps of the cleanups that wait for a lock. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedSet<String> cleanupsAtLocks = new TreeSet<>();

  /** The workflow ids of the children that it has started. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedSet<String> children = new TreeSet<>();

  public Optional<Ending> ending = Optional.empty();
  public boolean unwinding;

  /** The result to report if a responder's rollback undoes every change. */
  public Optional<Text> onceUndone = Optional.empty();

  /** See {@link RunState#shown}. */
  public Optional<String> caveat = Optional.empty();

  /** The value of {@code verified} in the {@code finish} that ended the run, if it has one. */
  public Optional<Boolean> verified = Optional.empty();

  /** The title of the fix that the {@code finish} has named. */
  public Optional<String> fix = Optional.empty();

  /** The text that the run's {@code finish} adds to its finding. */
  public Optional<Text> remark = Optional.empty();

  /** The finding of the run's diagnoses. */
  public Optional<RunFinding> finding = Optional.empty();

  /**
   * In an unattended run, why a diagnosis confirms no cause, or why a child's result is not
   * covered, by the path of its step. The doubt of a parent is at the empty path.
   */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedMap<String, Text> doubts = new TreeMap<>();

  /** In an unattended run, what each step has diagnosed, once it has confirmed a cause. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedMap<String, String> confirmed = new TreeMap<>();

  /** Whether a step has needed a responder, or a responder has chosen what the run does. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean attended;

  public Optional<RunState> outcome = Optional.empty();

  @WithEnglish("message")
  private Text messageText = Text.EMPTY;

  /** The reply to each click, keyed by click and user, so that a resent click counts once. */
  public SortedMap<String, String> clicks = new TreeMap<>();

  /** The translatable form of {@link #clicks}. Earlier releases kept only the English. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedMap<String, Text> clickTexts = new TreeMap<>();

  /** The latest commands of responders, for display only. */
  public List<GivenAnswer> orders = new ArrayList<>();

  /** The number of older commands dropped from {@link #orders}. */
  public int ordersLeftOut;

  @WithEnglish("notes")
  private List<Text> noteTexts = List.of();

  /** The users who have overridden an input, and so are excluded from later approvals. */
  public SortedSet<String> changers = new TreeSet<>();

  /** The step whose guards are being read; others wait for it. */
  public Optional<String> guarding = Optional.empty();

  public PremiseMemory premise = new PremiseMemory();

  /** The other places and files that approvers have accepted for cleanups. */
  public List<Rebinding> accepted = new ArrayList<>();

  /** When the run's alert resolved. */
  public Optional<Instant> alertResolved = Optional.empty();

  /** The resets that handlers have seen. */
  public SortedSet<String> resets = new TreeSet<>();

  /** The resets that a responder has acknowledged. They no longer block repeatable steps. */
  public SortedSet<String> acknowledged = new TreeSet<>();

  public Optional<Pause> pause = Optional.empty();

  public Optional<CancellationMemory> cancellation = Optional.empty();

  /** The time of the latest command to pause or resume the run. */
  public Optional<Instant> switchedAt = Optional.empty();

  /** Time spent waiting for users, which max-duration does not count. */
  public Duration idle = Duration.ZERO;

  public Optional<Instant> idleSince = Optional.empty();

  /** The time from which max-duration is measured. */
  public Optional<Instant> durationFrom = Optional.empty();

  public void inheritDoubt(Text ofParent) {
    doubts.put("", ofParent);
  }

  public Text message() {
    return messageText;
  }

  public void end(RunState how, Text result) {
    outcome = Optional.of(how);

    messageText = result;
  }

  public List<Text> notes() {
    return noteTexts;
  }

  public void addNote(Text note) {
    noteTexts = Stream.concat(notes().stream(), Stream.of(note)).toList();
  }

  /** See {@link Ending#leave}. */
  public boolean leaves() {
    return ending.map(Ending::leave).orElse(false);
  }

  /** Puts an entry on the stack, unless it is there. */
  public void push(Undoable.Kind kind, String path, UndoState state) {
    if (stack.stream().noneMatch(entry -> entry.kind == kind && entry.path.equals(path))) {
      Undoable entry = new Undoable();
      entry.kind = kind;
      entry.path = path;
      entry.state = state;
      stack.add(entry);
    }
  }

  /**
   * How the run is going to end.
   *
   * @param undo whether its changes are rolled back first
   * @param stop whether a user stopped the run, so that running work is cancelled, not just awaited
   */
  public record Ending(
      RunState outcome, @WithEnglish("message") Text messageText, boolean undo, boolean stop) {

    /** Whether the run ends without any undo or {@code finally} step. */
    public boolean leave() {
      return stop && !undo;
    }
  }

  /** A pending call, child run or timer. Only a timer has {@code due} and {@code summary}. */
  public record Pending(
      String path, Purpose purpose, String subject, Optional<Instant> due, String summary) {}

  /** Whether the rules that the run began with have this change. */
  public boolean follows(RuleChange change) {
    return semantics >= change.since();
  }

  /** Since when the run asks what a cancellation from outside is to mean. */
  public Optional<Instant> cancelledSince() {
    return cancellation.flatMap(it -> it.asksSince);
  }

  public boolean awaitsChild() {
    return pending.values().stream().anyMatch(it -> it.purpose() == Purpose.CHILD);
  }

  public boolean knowsCause() {
    return finding.filter(it -> !it.causes().isEmpty()).isPresent();
  }

  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  @JsonFields
  public static final class Undoable {
    public enum Kind {
      @JsonProperty("undo")
      UNDO,
      @JsonProperty("finally")
      FINALLY,
      @JsonProperty("child")
      CHILD
    }

    public Kind kind = Kind.UNDO;
    public String path = "";
    public UndoState state = UndoState.REGISTERED;

    /** The index of the next undo or {@code finally} step. */
    public int cursor;

    /** Unwinding has passed this entry. */
    public boolean settled;

    /** Whether a responder has resumed this failed rollback, and it is waiting for its turn. */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public boolean queued;
  }

  /**
   * Creates the memory of a child run or an alert's run. Its parameters are the inputs of the root,
   * at the empty path.
   */
  public static RunMemory withAlteredParameters(Alterations parameters) {
    RunMemory memory = new RunMemory();
    memory.steps.computeIfAbsent("", _ -> new StepMemory()).inputs.markAltered(parameters);
    memory.hasAltered = true;
    return memory;
  }

  /** Whether it holds more than a few items of a loop, and the run's rules allow packing. */
  @JsonIgnore
  public boolean isCarriedPacked() {
    return follows(RuleChange.LONG_LOOPS_ARE_FOLDED)
        && steps.values().stream()
            .anyMatch(it -> it.loop.items().filter(items -> items.size() > 2).isPresent());
  }

  /** An empty memory under the same rules. */
  public RunMemory onlyRules() {
    RunMemory rules = new RunMemory();
    rules.semantics = semantics;
    return rules;
  }

  /** A step can then still be held while the {@code finally} of another one runs. */
  public boolean endsWithoutRollback() {
    return ending.filter(it -> !it.undo()).isPresent();
  }

  /** Whether a worker has told the run of a failover. */
  public boolean hasFailedOver() {
    return resets.stream().anyMatch(it -> Failover.versionIn(it).isPresent());
  }
}
