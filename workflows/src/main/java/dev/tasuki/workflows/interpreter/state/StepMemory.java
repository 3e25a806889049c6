package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.changes.Tries;
import dev.tasuki.workflows.interpreter.changes.Try;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of one step, stored as flat JSON. Only its methods change its phase and state. */
@JsonFields
public final class StepMemory {
  private static final Text PREPARING = Text.of("run.preparing");

  private static final Text GUARDING = Text.of("guards.reading");

  @JsonUnwrapped public final Tries tries = new Tries();
  @JsonUnwrapped public final AttemptMemory calls = new AttemptMemory();
  @JsonUnwrapped public final ResetMemory resets = new ResetMemory();
  @JsonUnwrapped public final DetachedMemory detached = new DetachedMemory();
  @JsonUnwrapped public final GroupMemory inside = new GroupMemory();
  @JsonUnwrapped public final LoopMemory loop = new LoopMemory();
  @JsonUnwrapped public final WaitMemory until = new WaitMemory();

  private StepState state = StepState.PENDING;
  private StepPhase phase = new StepPhase.Idle();
  public Optional<Instant> started = Optional.empty();
  public Optional<Instant> ended = Optional.empty();

  /** Whether the step has passed its gate and locks, so that the steps inside it may start. */
  public boolean entered;

  public SortedMap<String, Object> input = new TreeMap<>();
  public Optional<SortedMap<String, Object>> output = Optional.empty();

  /** The step's result, encoded by {@link Kept}, unless the result is {@link #output}. */
  public Optional<Object> value = Optional.empty();

  /** The parts of its result that Tasuki has altered, or that are computed from such parts. */
  public Alterations alteredResult = Alterations.NONE;

  /** The altered parts of a read's inputs, a loop's items, or a block's or run's parameters. */
  public Alterations alteredInput = Alterations.NONE;

  /** The digest of the step's stored evidence. */
  public Optional<String> sealed = Optional.empty();

  /** Overrides the run's target for this step and the steps inside it. */
  public Optional<Target> target = Optional.empty();

  /** The changes that the step's child run left in place when it ended. */
  public List<String> left = List.of();

  /** What users have to do while the change stays in place; for display only. */
  public List<Text> advice = List.of();

  /** The previewed effects of the approved change; for display only. */
  public List<Text> effects = List.of();

  /** The worker lacked the plug-in for the last probe, so a retry probes again. */
  public boolean probeOwed;

  /** Whether the change waits for another step's unknown outcome, or for its loop item's turn. */
  public boolean deferred;

  public Optional<Instant> deadline = Optional.empty();
  public Optional<SortedMap<String, Object>> facts = Optional.empty();
  public Optional<SortedMap<String, Object>> hint = Optional.empty();

  /** The commands that have overridden the step's inputs, oldest first. */
  public List<Signed<CommandRecord>> changes = new ArrayList<>();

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

  public SortedMap<String, Object> replacedInputs() {
    SortedMap<String, Object> changed = new TreeMap<>();
    changes.forEach(order -> changed.putAll(order.body().fields()));
    return changed;
  }

  public Optional<Hold> hold = Optional.empty();
  public int holds;

  public Optional<String> skippedBy = Optional.empty();

  /** Whether the step's child run ended as done, but left out some of its work. */
  public boolean childIncomplete;

  /** The error of the attempt whose outcome is unknown, kept until the detail changes. */
  private Optional<Text> lastAnswer = Optional.empty();

  private String detail = "";
  @Beside private Text detailText = Text.EMPTY;
  public Optional<RunbookError> code = Optional.empty();

  /** The error of the last failed attempt, kept even if the step times out later. */
  public Optional<RunbookError> failure = Optional.empty();

  /** Whether a dry run previewed or skipped the step, so that it has no output. */
  public boolean simulated;

  /** For a previewed change, how much the preview verified. */
  public Optional<Fidelity> fidelity = Optional.empty();

  /** The pause or freeze that blocks the step; absent if that is the run's own pause. */
  public Optional<Standstill> standstill = Optional.empty();

  /** The command by which an approver of a freeze exempted the step. */
  public Optional<Signed<CommandRecord>> pass = Optional.empty();

  /** When the step was blocked. Its deadline is extended by the time until it resumes. */
  public Optional<Instant> stoppedAt = Optional.empty();

  /** The number of the premise check that the step waits for; see {@link PremiseMemory#asked}. */
  public int premise;

  public boolean cancelling;

  /** Whether the step's child run was told to end without a rollback. */
  public boolean leaving;

  /** Whether a responder has confirmed this undo step, if it needs confirmation. */
  public boolean ordered;

  /** The path of the step that must run again before this one is retried. */
  public Optional<String> reread = Optional.empty();

  /** The step's one-line status for users. */
  public Text detail() {
    return Text.beside(detail, detailText);
  }

  public void say(Text line) {
    detail = line.english();
    detailText = line;
    lastAnswer = Optional.empty();
  }

  public boolean over() {
    return phase instanceof StepPhase.Over;
  }

  public Optional<Text> lastAnswer() {
    return lastAnswer;
  }

  /** The current try, if it has to be undone in a rollback. */
  public Optional<Try> currentChange() {
    return happened() ? Optional.of(tries.current(input, alteredResult)) : Optional.empty();
  }

  /** Whether the current try may have changed something. */
  public boolean happened() {
    return tries.began() && (state != StepState.DONE || tries.changed());
  }

  /** Whether any try may have changed something. */
  public boolean mayHaveChanged() {
    return happened() || !tries.earlier().isEmpty();
  }

  public void replaceInputs(Signed<CommandRecord> order, boolean isChange) {
    tries.replaceInputs(currentChange().filter(_ -> isChange));
    changes.add(order);
    effects = List.of();
    facts = Optional.empty();
    hint = Optional.empty();
  }

  /** Gives the step the inputs and the result of the try that has to be undone next. */
  public void turnToEarlierTry() {
    Try earlier = tries.turnToEarlier(currentChange());
    input = earlier.input();
    alteredResult = earlier.altered().orElse(alteredResult);
    output = Optional.empty();
    value = Optional.empty();
  }

  /** The attempts from now on have a new token and a new deadline. */
  public void newGroup() {
    calls.newGroup();
    deadline = Optional.empty();
  }

  public StepState state() {
    return state;
  }

  public StepPhase phase() {
    return phase;
  }

  // The transitions follow, in the order in which a step goes through them.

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

  /** Makes the next walk enter the step without evaluating its {@code when} again. */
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

  public void loseAttempt(Optional<Text> answer, Text otherwise) {
    tries.doubt();
    move(
        phase,
        StepState.UNKNOWN,
        answer.map(said -> Text.of("run.settles.answered", said)).orElse(otherwise));
    lastAnswer = answer;
  }

  public void probe(String call) {
    Optional<Text> answer = lastAnswer;
    move(
        new StepPhase.Probing(call),
        state,
        answer
            .map(said -> Text.of("run.looks.answered", said))
            .orElseGet(() -> Text.of("run.looks")));
    lastAnswer = answer;
  }

  public void rest(String timer, Purpose purpose) {
    phase = new StepPhase.Resting(timer, purpose);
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
    if (why.unknown()) {
      tries.doubt();
    } else {
      tries.stopDoubting();
    }
    code = Optional.of(why.code());
    move(new StepPhase.Holding(), unknownOr(StepState.HELD), detail());
  }

  /** Ends a held step because the run is ending and accepts no more commands for it. */
  public void dropHold() {
    hold = Optional.empty();
    if (phase instanceof StepPhase.Holding) {
      move(new StepPhase.Over(), unknownOr(StepState.FAILED), detail());
    }
  }

  /** Makes the next walk start the step from the beginning. */
  public void backToStart() {
    move(new StepPhase.Idle(), StepState.PENDING, detail());
  }

  /** Returns the step to idle. It is shown as pending only if it has not begun to act. */
  public void comeToRest() {
    move(new StepPhase.Idle(), tries.began() ? state : StepState.PENDING, detail());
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
    return tries.unknown() ? StepState.UNKNOWN : otherwise;
  }
}
