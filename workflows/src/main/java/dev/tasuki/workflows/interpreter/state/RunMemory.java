package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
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

/** Everything that a run remembers; data only, so that it can be carried on elsewhere as JSON. */
@JsonFields
public final class RunMemory {
  /** The number of the rules that the run began with; see {@link RuleChange}. */
  public int semantics;

  public Optional<Instant> started = Optional.empty();
  public Optional<Instant> ended = Optional.empty();
  public SortedMap<String, StepMemory> steps = new TreeMap<>();
  public SortedMap<String, GateMemory> gates = new TreeMap<>();
  public SortedMap<String, FormMemory> forms = new TreeMap<>();
  public SortedMap<String, LockMemory> locks = new TreeMap<>();

  /** When a lock was asked for last; no two requests have the same time. */
  public Instant lastAsked = Instant.EPOCH;

  public List<StoredEvidence> evidence = new ArrayList<>();
  public List<RunProposal> proposals = new ArrayList<>();

  /** Whether any altered value has entered the run. Until then, none has to be traced. */
  public boolean hasAltered;

  /** What the run gives, as {@link Kept} writes it. */
  public Optional<Object> outputs = Optional.empty();

  /** In order of registration; unwound from its end. */
  public List<Undoable> stack = new ArrayList<>();

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedMap<String, CleanUpMemory> cleanUps = new TreeMap<>();

  /** Warnings about what could not be closed or stopped. Those of cleanups have their keys. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedMap<String, Text> leftOpen = new TreeMap<>();

  /** Calls and timers that are under way, by id. */
  public SortedMap<String, Pending> pending = new TreeMap<>();

  public int sequence;

  /** The time that names the latest attempt at a change; see {@link SentAttempts}. */
  public long lastSent;

  /** The time of the attempt at which it last learned of a reset or a loss of history. */
  public long lossFound;

  /** The next steps of the cleanups that wait for a lock. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedSet<String> cleanupsAtLocks = new TreeSet<>();

  /** The workflow ids of the children that it has started. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedSet<String> children = new TreeSet<>();

  public Optional<Ending> ending = Optional.empty();
  public boolean unwinding;

  /** What the {@code finish} that ended an execution said; absent if it said nothing. */
  public Optional<Boolean> verified = Optional.empty();

  /** The title of the fix that the {@code finish} has named. */
  public Optional<String> fix = Optional.empty();

  /** What the {@code finish} that has ended the run with a finding says beyond it. */
  public Optional<Text> remark = Optional.empty();

  /** What its diagnosis has found. It is only shown. */
  public Optional<RunFinding> finding = Optional.empty();

  public Optional<RunState> outcome = Optional.empty();
  private String message = "";
  @Beside private Text messageText = Text.EMPTY;

  /** Click and person → what they were told; kept so that a click sent again counts once. */
  public SortedMap<String, String> clicks = new TreeMap<>();

  /** The same answers for any language. Earlier releases kept only the English. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public SortedMap<String, Text> clickTexts = new TreeMap<>();

  /** The newest orders of users; only shown. */
  public List<GivenAnswer> orders = new ArrayList<>();

  /** How many earlier ones are no longer among {@link #orders}. */
  public int ordersLeftOut;

  private List<String> notes = List.of();
  @Beside private List<Text> noteTexts = List.of();

  /** Names of those who changed an input of a step: who does so approves nothing after it. */
  public SortedSet<String> changers = new TreeSet<>();

  /** The step whose guards are being read; others wait for it. */
  public Optional<String> guarding = Optional.empty();

  public PremiseMemory premise = new PremiseMemory();

  /** When the run was told that its alert is over. */
  public Optional<Instant> alertResolved = Optional.empty();

  /** The resets that handlers have seen. */
  public SortedSet<String> resets = new TreeSet<>();

  /** The resets that a person has acknowledged: what may be repeated goes on after them. */
  public SortedSet<String> acknowledged = new TreeSet<>();

  /** A person has paused the run. */
  public Optional<Pause> pause = Optional.empty();

  /** When the last order to pause or resume it was given. */
  public Optional<Instant> switchedAt = Optional.empty();

  /** Time spent waiting for users, which max-duration does not count. */
  public Duration idle = Duration.ZERO;

  public Optional<Instant> idleSince = Optional.empty();

  /** From when max-duration counts. */
  public Optional<Instant> durationFrom = Optional.empty();

  /** How it ended. */
  public Text message() {
    return Text.beside(message, messageText);
  }

  public void end(RunState how, Text result) {
    outcome = Optional.of(how);
    message = result.english();
    messageText = result;
  }

  public List<Text> notes() {
    return Text.beside(notes, noteTexts);
  }

  public void addNote(Text note) {
    noteTexts = Stream.concat(notes().stream(), Stream.of(note)).toList();
    notes = Text.inEnglish(noteTexts);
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
   * @param undo whether what was done is undone first
   * @param stop whether a person wants it: what runs is asked to stop; otherwise it is awaited
   */
  public record Ending(
      RunState outcome, String message, boolean undo, boolean stop, @Beside Text messageText) {
    public Ending {
      messageText = Text.beside(message, messageText);
    }

    public Ending(RunState outcome, Text message, boolean undo, boolean stop) {
      this(outcome, message.english(), undo, stop, message);
    }

    /** Everything stays as it is; not even a {@code finally} runs. */
    public boolean leave() {
      return stop && !undo;
    }
  }

  /**
   * Something under way.
   *
   * @param due of a timer: when it fires
   * @param summary of a timer: one line for users
   */
  public record Pending(
      String path, Purpose purpose, String subject, Optional<Instant> due, String summary) {}

  /** Whether the rules that the run began with have this change. */
  public boolean follows(RuleChange change) {
    return semantics >= change.since();
  }

  public boolean awaitsChild() {
    return pending.values().stream().anyMatch(it -> it.purpose() == Purpose.CHILD);
  }

  public boolean knowsCause() {
    return finding.filter(it -> !it.causes().isEmpty()).isPresent();
  }

  /** One entry of the stack. */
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

    /** Its step that is next. */
    public int cursor;

    /** Unwinding has passed this entry. */
    public boolean settled;

    /** Its retry has been ordered, and has not begun. */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public boolean queued;
  }

  /**
   * The memory of a new child run. Its parameters are the inputs of its root, whose path is empty.
   */
  public static RunMemory withAlteredParameters(Alterations parameters) {
    RunMemory memory = new RunMemory();
    memory.steps.computeIfAbsent("", _ -> new StepMemory()).alteredInput = parameters;
    memory.hasAltered = true;
    return memory;
  }
}
