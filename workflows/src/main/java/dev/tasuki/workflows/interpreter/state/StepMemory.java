package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.SentAttempts;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the run remembers of one step. Only the methods here change its phase and state. */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonFields
public final class StepMemory {
  private static final Text PREPARING = Text.of("run.preparing");

  private static final Text GUARDING = Text.of("guards.reading");

  private StepState state = StepState.PENDING;
  private StepPhase phase = new StepPhase.Idle();
  public Optional<Instant> started = Optional.empty();
  public Optional<Instant> ended = Optional.empty();

  /** Its own gate and locks are passed; what stands inside has begun or may begin. */
  public boolean entered;

  /** Of a list of steps: the one that is next. Of a choice, within its case. */
  public int cursor;

  /** Of a choice: the case, from 0; its {@code otherwise} comes last. */
  public int chosen;

  /** Of a loop: its items, as {@link Kept} writes them. */
  public Optional<List<Object>> items = Optional.empty();

  /** Of a loop: how many of the items before its cursor failed. */
  public int badItems;

  /** Of an item: it was held, and waits for its turn among those that run. */
  public boolean parked;

  public SortedMap<String, Object> input = new TreeMap<>();
  public Optional<SortedMap<String, Object>> output = Optional.empty();

  /** What it gives, unless it is {@link #output}; as {@link Kept} writes it. */
  public Optional<Object> value = Optional.empty();

  /** The parts of its result that Tasuki has altered, or that are computed from such parts. */
  public Alterations alteredResult = Alterations.NONE;

  /**
   * The same for the inputs of a read, the items of a loop, or the parameters of a block or run.
   */
  public Alterations alteredInput = Alterations.NONE;

  /** The outputs that its undo takes; absent while they are unknown, or if it takes none. */
  public Optional<SortedMap<String, Object>> forUndo = Optional.empty();

  /** Digest of its input and answer where they have been sealed. */
  public Optional<String> sealed = Optional.empty();

  /** The place that it, and what is inside, works on instead of the run's. */
  public Optional<Target> target = Optional.empty();

  /** Of a child run that is over: the changes that it left. */
  public List<String> left = List.of();

  /** What the last answer said; only meaningful once there was one. */
  public boolean changed;

  /** What users have to do as long as its change stays. It is only shown. */
  public List<Text> advice = List.of();

  /** What the preview of its approved change said. It is only shown. */
  public List<Text> effects = List.of();

  /** Some attempt was taken by a worker: the step may have changed something. */
  public boolean began;

  /** It had changed nothing before the attempts that are now in question. */
  public boolean untouchedBefore;

  /** Nobody knows yet whether the last attempt happened. */
  public boolean unknown;

  /** The worker lacked the plug-in for the last probe, so a retry probes again. */
  public boolean probeOwed;

  /** Of all groups together, for users. */
  public int attempts;

  /** Calls that a handler refused, and whose number the next attempt takes again. */
  public int turnedAway;

  public SentAttempts sent = SentAttempts.NONE;

  /** The latest of them was under way when the run was set back, and may have acted before that. */
  public boolean sentAcrossReset;

  /** Its change waits for an unknown outcome elsewhere, or for the turn of its loop item. */
  public boolean deferred;

  /** Since when its script could not be started. */
  public Optional<Instant> unreachableSince = Optional.empty();

  /** The result that only cleanups see: that of a failed script, or of an earlier try. */
  public Optional<Object> forCleanup = Optional.empty();

  /**
   * A responder or the runbook's probe has confirmed it, without the fields that its undo reads.
   */
  public boolean resultLacking;

  public int group = 1;
  public int attempt;
  public Optional<Instant> deadline = Optional.empty();
  public Optional<SortedMap<String, Object>> facts = Optional.empty();
  public Optional<SortedMap<String, Object>> hint = Optional.empty();

  /** The approval that the step's attempts run under. A new approval request does not clear it. */
  public Optional<Approval> approval = Optional.empty();

  /** Orders by which inputs differ from what the runbook says, the latest last. */
  public List<Signed<CommandRecord>> changes = new ArrayList<>();

  /**
   * The inputs of attempts before a responder changed them. Those attempts may still need an undo.
   */
  public List<Ran> earlier = new ArrayList<>();

  /** Attempts with other inputs, or another output, than the present ones. */
  public record Ran(
      SortedMap<String, Object> input,
      Optional<Approval> approval,
      Optional<SortedMap<String, Object>> forUndo,
      Optional<Object> forCleanup,
      Optional<Alterations> altered) {}

  /** The inputs of the present try that come from a responder. */
  public SortedMap<String, Object> replacedInThisTry() {
    SortedMap<String, Object> replaced = new TreeMap<>(input);
    replaced
        .entrySet()
        .removeIf(
            it ->
                changes.stream()
                    .noneMatch(
                        order -> it.getValue().equals(order.body().fields().get(it.getKey()))));
    return replaced;
  }

  /** Input → its changed value. */
  public SortedMap<String, Object> changed() {
    SortedMap<String, Object> changed = new TreeMap<>();
    changes.forEach(order -> changed.putAll(order.body().fields()));
    return changed;
  }

  /** Names one passage of one gate. */
  public record Approval(String gate, int revision) {}

  /** The number of an execution whose reservation was asked for and is not recorded yet. */
  public Optional<Integer> reserving = Optional.empty();

  /** Present while something of the step may be running without a worker. */
  public Optional<ExecutionMemory> execution = Optional.empty();

  /** The last execution that may have begun, and whose end is recorded. */
  public Optional<Execution.Reserved> lastExecution = Optional.empty();

  /** The page of its latest execution. It is only shown. */
  public Optional<String> link = Optional.empty();

  /** When the first request with the token of this group may have been sent. */
  public Optional<Instant> tokenSince = Optional.empty();

  /** Its last attempt did not act, since the run was reset; see {@link CallFailure#reset}. */
  public Optional<String> reset = Optional.empty();

  /** The resets that a probe or a responder has cleared for this step. */
  public SortedSet<String> cleared = new TreeSet<>();

  /** Since when {@code until} has held without a break. */
  public Optional<Instant> holdsSince = Optional.empty();

  public Optional<Hold> hold = Optional.empty();
  public int holds;
  private String detail = "";
  @Beside private Text detailText = Text.EMPTY;
  public Optional<RunbookError> code = Optional.empty();

  /** What the last attempt that failed was told, also where its time ran out later. */
  public Optional<RunbookError> failure = Optional.empty();

  /** Whether a dry run previewed or skipped the step, so that it has no output. */
  public boolean simulated;

  /** For a previewed change, how much the preview verified. */
  public Optional<Fidelity> fidelity = Optional.empty();

  /** The switch that keeps it from acting; absent where that is the run's own pause. */
  public Optional<Standstill> standstill = Optional.empty();

  /** The command by which an approver of a freeze exempted the step. */
  public Optional<Signed<CommandRecord>> pass = Optional.empty();

  /** Since when a switch keeps it from acting. */
  public Optional<Instant> stoppedAt = Optional.empty();

  /** It begins once this reading of the premise is over, by {@link PremiseMemory#asked}. */
  public int premise;

  /** Its running call was asked to stop. */
  public boolean cancelling;

  /** A child that was told to leave everything as it is. */
  public boolean leaving;

  /** Of an undo that is asked for: a person has ordered it. */
  public boolean ordered;

  /** A group whose time is up. */
  public boolean late;

  public Optional<String> lateTimer = Optional.empty();

  /** Of a read that waits for something: it has given up, since that has failed. */
  public boolean gaveUp;

  /** Of a held step that is tried again: the one that is repeated first. */
  public Optional<String> reread = Optional.empty();

  /** What a user should know of its state, in one line. */
  public Text detail() {
    return Text.beside(detail, detailText);
  }

  public void say(Text line) {
    detail = line.english();
    detailText = line;
  }

  /** How the attempt failed whose outcome is being looked into; absent if no answer came. */
  public Optional<Text> lastAnswer() {
    return detail()
        .argumentOf("run.settles.answered", 0)
        .or(() -> detail().argumentOf("run.looks.answered", 0));
  }

  public boolean over() {
    return phase instanceof StepPhase.Over;
  }

  /** From now on it runs with other inputs, by order of a person. */
  public void change(Signed<CommandRecord> order, boolean mayHaveChanged) {
    if (mayHaveChanged) {
      earlier.add(
          new Ran(input, approval, forUndo, forCleanup, forCleanup.map(_ -> alteredResult)));
    }
    changes.add(order);
    forCleanup = Optional.empty();
    forUndo = Optional.empty();
    began = false;
    approval = Optional.empty();
    effects = List.of();
    facts = Optional.empty();
    hint = Optional.empty();
  }

  /** Sets aside what the step has changed so far, to be undone after what it changes next. */
  public void keepForSeparateUndo() {
    if (happened()) {
      earlier.add(
          new Ran(input, approval, forUndo, forCleanup, forCleanup.map(_ -> alteredResult)));
    }
    began = false;
    forUndo = Optional.empty();
    forCleanup = Optional.empty();
  }

  /** The attempts before a change of inputs are the next to be taken back. */
  public void goBack() {
    Ran ran = earlier.removeLast();
    input = ran.input();
    approval = ran.approval();
    forUndo = ran.forUndo();
    forCleanup = ran.forCleanup();
    alteredResult = ran.altered().orElse(alteredResult);
    output = Optional.empty();
    value = Optional.empty();
    began = true;
    changed = true;
  }

  public StepState state() {
    return state;
  }

  public StepPhase phase() {
    return phase;
  }

  /** Whether it may have changed something, with whichever inputs. */
  public boolean mayHaveChanged() {
    return happened() || !earlier.isEmpty();
  }

  /** Whether it may have with the inputs that it has now. */
  public boolean happened() {
    return began && !(state == StepState.DONE && !changed);
  }

  /** A probe or a responder has said that the lost attempt had no effect. */
  public void ruleOutLostAttempt() {
    if (attempts == 1 || untouchedBefore) {
      began = false;
    }
  }

  /** A handler says that it did not act, for a reason that costs the step no attempt. */
  public void turnAway() {
    attempt--;
    attempts--;
    turnedAway++;
  }

  /** The attempts from now on have a new token and new time. */
  public void newGroup() {
    group++;
    unreachableSince = Optional.empty();
    attempt = 0;
    deadline = Optional.empty();
  }

  // Every change of phase and state, in the order of a step's life.

  public void lookUpTarget(String call) {
    phase = new StepPhase.Placing(call);
  }

  public void targetKnown(Target known) {
    target = Optional.of(known);
    phase = new StepPhase.Idle();
  }

  public void waitForLock(Text why) {
    move(new StepPhase.Locking(), unknownOr(StepState.WAITING), why);
  }

  public void waitAtGate() {
    move(new StepPhase.AtGate(), StepState.WAITING, PREPARING);
  }

  public void deny() {
    state = StepState.DENIED;
  }

  public void readGuards() {
    move(new StepPhase.Guarding(), StepState.WAITING, GUARDING);
  }

  /** The next walk enters it, without asking its {@code when} again. */
  public void enter() {
    phase = new StepPhase.Entering();
  }

  public void showRunning() {
    state = StepState.RUNNING;
  }

  public void showWaiting() {
    state = StepState.WAITING;
  }

  public void goInside() {
    entered = true;
    move(
        new StepPhase.Inside(),
        StepState.RUNNING,
        detail().equals(GUARDING) ? Text.EMPTY : detail());
  }

  public void waitAtForm(Text why) {
    move(new StepPhase.AtForm(), StepState.WAITING, why);
  }

  public void look(String call) {
    phase = new StepPhase.Looking(call);
  }

  public void act(String call) {
    phase = new StepPhase.Acting(call);
  }

  public void loseAttempt() {
    unknown = true;
    state = StepState.UNKNOWN;
  }

  public void rest(String timer, Purpose purpose) {
    phase = new StepPhase.Resting(timer, purpose);
  }

  public void probe(String call) {
    move(
        new StepPhase.Probing(call),
        state,
        lastAnswer()
            .map(said -> Text.of("run.looks.answered", said))
            .orElseGet(() -> Text.of("run.looks")));
  }

  public void seal(String call) {
    move(new StepPhase.Sealing(call), state, Text.of("evidence.storing"));
  }

  public void standStill(Text why) {
    move(new StepPhase.Switched(), unknownOr(StepState.WAITING), why);
  }

  public void holdFor(Hold why) {
    hold = Optional.of(why);
    holds = why.revision();
    unknown = why.unknown();
    code = Optional.of(why.code());
    move(new StepPhase.Holding(), unknownOr(StepState.HELD), detail());
  }

  /** The run ends, and takes no more orders. */
  public void dropHold() {
    hold = Optional.empty();
    if (phase instanceof StepPhase.Holding) {
      move(new StepPhase.Over(), unknownOr(StepState.FAILED), detail());
    }
  }

  /** The next walk begins it anew. */
  public void backToStart() {
    move(new StepPhase.Idle(), StepState.PENDING, detail());
  }

  /** Returns the step to idle. It is shown as pending only if it has not begun to act. */
  public void comeToRest() {
    move(new StepPhase.Idle(), began ? state : StepState.PENDING, detail());
  }

  public void leave(StepState outcome, Text why) {
    hold = Optional.empty();
    move(new StepPhase.Leaving(outcome, why.english(), why), state, Text.of("step.leaving"));
  }

  public void end(StepState outcome, Text why, Instant now) {
    hold = Optional.empty();
    ended = Optional.of(now);
    move(new StepPhase.Over(), outcome, why.equals(PREPARING) ? Text.EMPTY : why);
  }

  private void move(StepPhase to, StepState shown, Text why) {
    phase = to;
    state = shown;
    say(why);
  }

  private StepState unknownOr(StepState otherwise) {
    return unknown ? StepState.UNKNOWN : otherwise;
  }
}
