package dev.tasuki.workflows.interpreter.state;

import static com.google.common.base.Preconditions.checkState;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.collect.Comparators;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The whole state of a run, which continue-as-new carries as flat JSON. It owns how the run begins
 * and ends, and each part owns its fields.
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class RunMemory {
  @JsonUnwrapped public final PendingCalls pending = new PendingCalls();
  @JsonUnwrapped public final LossMemory losses = new LossMemory();
  @JsonUnwrapped public final PauseMemory pause = new PauseMemory();
  @JsonUnwrapped public final WorkTime time = new WorkTime();
  @JsonUnwrapped public final ResponderMemory responders = new ResponderMemory();
  @JsonUnwrapped public final ReportMemory report = new ReportMemory();
  public final PremiseMemory premise = new PremiseMemory();

  // These three are kept by the path of the step. An entry is created when it is first asked for.
  private final SortedMap<String, StepMemory> steps = new TreeMap<>();
  private final SortedMap<String, GateMemory> gates = new TreeMap<>();
  private final SortedMap<String, FormMemory> forms = new TreeMap<>();

  // The order of the fields is the order of the stored JSON.
  @JsonUnwrapped public final LockTable locks = new LockTable();
  private final List<Undoable> stack = new ArrayList<>();
  @JsonUnwrapped public final LeftOpenMemory leftOpen = new LeftOpenMemory();
  @JsonUnwrapped public final DoubtMemory doubts = new DoubtMemory();

  /** The rules version that the run started with; see {@link RuleChange}. */
  int semantics;

  private Optional<Instant> started = Optional.empty();
  private Optional<Instant> alertResolved = Optional.empty();
  private Instant lastAsked = Instant.EPOCH;
  private Optional<String> guarding = Optional.empty();
  private boolean hasAltered;

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  private boolean hasApproximable;

  private Optional<TimedMemory> timed = Optional.empty();

  private Optional<Ending> ending = Optional.empty();
  private boolean unwinding;
  private Optional<Text> onceUndone = Optional.empty();
  private Optional<Instant> ended = Optional.empty();
  private Optional<String> caveat = Optional.empty();
  private Optional<RunState> outcome = Optional.empty();

  @WithEnglish("message")
  private Text messageText = Text.EMPTY;

  @JsonUnwrapped public final ClickMemory clicks = new ClickMemory();

  @WithEnglish("notes")
  private List<Text> noteTexts = List.of();

  public SortedMap<String, StepMemory> steps() {
    return Collections.unmodifiableSortedMap(steps);
  }

  public StepMemory step(String path) {
    return steps.computeIfAbsent(path, _ -> new StepMemory());
  }

  public void forgetStep(String path) {
    steps.remove(path);
  }

  public SortedMap<String, GateMemory> gates() {
    return Collections.unmodifiableSortedMap(gates);
  }

  public GateMemory gate(String path) {
    return gates.computeIfAbsent(path, _ -> new GateMemory());
  }

  public SortedMap<String, FormMemory> forms() {
    return Collections.unmodifiableSortedMap(forms);
  }

  public FormMemory form(String path) {
    return forms.computeIfAbsent(path, _ -> new FormMemory());
  }

  public Optional<Instant> started() {
    return started;
  }

  public void start(int rules, Instant now) {
    checkState(started.isEmpty(), "The run has started already.");
    semantics = rules;
    started = Optional.of(now);
    time.start(now);
  }

  public Optional<Instant> alertResolved() {
    return alertResolved;
  }

  public void resolveAlert(Instant at) {
    alertResolved = Optional.of(at);
  }

  /** Returns the time of a new lock request. No two requests have the same time. */
  public Instant stampLockRequest(Instant now) {
    lastAsked = Comparators.max(now, lastAsked.plusMillis(1));
    return lastAsked;
  }

  /** The step whose guards are being read; others wait for it. */
  public Optional<String> guarding() {
    return guarding;
  }

  public void turnToGuardsOf(Optional<String> step) {
    guarding = step;
  }

  /** Whether any altered value has entered the run. Until then, none has to be traced. */
  public boolean hasAltered() {
    return hasAltered;
  }

  public void received(Alterations ofResult) {
    hasAltered |= !ofResult.none();
  }

  /** Whether a result has had a large number, or a list with a null. */
  public boolean hasApproximable() {
    return hasApproximable;
  }

  public void receivedApproximable() {
    hasApproximable = true;
  }

  /** A child run begins with its parent's doubt about the cause. */
  public void inheritDoubt(Text ofParent) {
    doubts.inherit(ofParent);
  }

  public Optional<TimedMemory> timed() {
    return timed;
  }

  public void limitTime(String gate, Duration length, Duration longest) {
    checkState(timed.isEmpty(), "A run has one time limit.");
    timed = Optional.of(TimedMemory.of(gate, length, longest));
  }

  /** Whether the run will undo timed changes, even if it ends without a rollback. */
  public boolean restoresInTheEnd() {
    return timed.isPresent() && !leaves();
  }

  public Optional<Ending> ending() {
    return ending;
  }

  public boolean isEnding() {
    return ending.isPresent();
  }

  public boolean endsWithRollback() {
    return ending.filter(Ending::undo).isPresent();
  }

  /** Decides how the run is going to end, or revises that. */
  public void endAs(Ending how) {
    checkState(outcome.isEmpty(), "The run has ended already.");
    ending = Optional.of(how);
  }

  /** The result to report if a responder's rollback undoes every change. */
  public Optional<Text> onceUndone() {
    return onceUndone;
  }

  public void reportOnceUndone(Text result) {
    onceUndone = Optional.of(result);
  }

  /** Whether the steps of the body have stopped, so that the undo stack is being worked off. */
  public boolean isUnwinding() {
    return unwinding;
  }

  public void beginToUnwind() {
    checkState(isEnding(), "Only a run that is ending can unwind.");
    unwinding = true;
  }

  public Optional<Instant> ended() {
    return ended;
  }

  /** See {@link RunState#shown}. */
  public Optional<String> caveat() {
    return caveat;
  }

  public Optional<RunState> outcome() {
    return outcome;
  }

  /** A warning about lost changes can revise the caveat of a run that has ended. */
  public void close(Optional<String> withCaveat, Instant now) {
    checkState(unwinding, "A run has to unwind before it ends.");
    ended = ended.or(() -> Optional.of(now));
    caveat = withCaveat;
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

  /** What there is to undo or to clean up. A rollback starts from the end. */
  public List<Undoable> stack() {
    return Collections.unmodifiableList(stack);
  }

  /** Takes off a {@code finally} that has run when its own step ended. */
  public void drop(Undoable entry) {
    checkState(entry.settled, "An entry stays on the stack until it is settled.");
    stack.remove(entry);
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

  /** Whether the rules that the run began with have this change. */
  public boolean follows(RuleChange change) {
    return semantics >= change.since();
  }

  public boolean awaitsChild() {
    return pending.has(Purpose.CHILD);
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
    memory.step("").inputs.markAltered(parameters);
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
}
