package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import dev.tasuki.workflows.interpreter.changes.Tries;
import dev.tasuki.workflows.interpreter.changes.Try;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.Optional;

/** The state of one step, stored as flat JSON. It owns the phase, and each part owns its fields. */
@JsonFields
public final class StepMemory {
  private static final Text PREPARING = Text.of("run.preparing");

  private static final Text GUARDING = Text.of("guards.reading");

  @JsonUnwrapped public final Tries tries = new Tries();
  @JsonUnwrapped public final InputMemory inputs = new InputMemory();
  @JsonUnwrapped public final ResultMemory result = new ResultMemory();
  @JsonUnwrapped public final TimeMemory time = new TimeMemory();
  @JsonUnwrapped public final HoldMemory holds = new HoldMemory();
  @JsonUnwrapped public final AttemptMemory calls = new AttemptMemory();
  @JsonUnwrapped public final ResetMemory resets = new ResetMemory();
  @JsonUnwrapped public final DetachedMemory detached = new DetachedMemory();
  @JsonUnwrapped public final ChildMemory child = new ChildMemory();
  @JsonUnwrapped public final GroupMemory inside = new GroupMemory();
  @JsonUnwrapped public final LoopMemory loop = new LoopMemory();
  @JsonUnwrapped public final WaitMemory until = new WaitMemory();

  private StepState state = StepState.PENDING;
  private StepPhase phase = new StepPhase.Idle();

  @WithEnglish("detail")
  private Text detailText = Text.EMPTY;

  private Optional<RunbookError> code = Optional.empty();
  private boolean deferred;
  private int premise;

  /** The error of the attempt whose outcome is unknown, kept until the detail changes. */
  private Optional<Text> lastAnswer = Optional.empty();

  /** The error that the step is held for, or has ended with. */
  public Optional<RunbookError> error() {
    return code;
  }

  public void reportError(RunbookError error) {
    code = Optional.of(error);
  }

  public void clearError() {
    code = Optional.empty();
  }

  /** The number of the premise check that the step waits for; see {@link PremiseMemory#asked}. */
  public int awaitedPremise() {
    return premise;
  }

  /** The step's one-line status for users. */
  public Text detail() {
    return detailText;
  }

  public void say(Text line) {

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
    return happened()
        ? Optional.of(tries.current(inputs.values(), result.altered()))
        : Optional.empty();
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
    inputs.replace(order);
  }

  /** Gives the step the inputs and the result of the try that has to be undone next. */
  public void turnToEarlierTry() {
    Try earlier = tries.turnToEarlier(currentChange());
    inputs.bind(earlier.input());
    earlier.altered().ifPresent(result::markAltered);
    result.forget();
  }

  /** The attempts from now on have a new token and a new deadline. */
  public void newGroup() {
    calls.newGroup();
    time.dropDeadline();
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
    inputs.placeOn(known);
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

  /** Also waits for the premise check of this number, unless it is 0. */
  public void readGuards(int premiseCheck) {
    premise = premiseCheck;
    move(new StepPhase.Guarding(), StepState.WAITING, GUARDING);
  }

  public void premiseRead() {
    premise = 0;
  }

  /** The change waits for another step's unknown outcome, or for its loop item's turn. */
  public void defer(Text why) {
    deferred = true;
    time.dropDeadline();
    move(new StepPhase.Entering(), StepState.WAITING, why);
  }

  public void takeTurn() {
    if (deferred) {
      deferred = false;
      say(Text.EMPTY);
    }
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
    inside.enter();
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
    holds.open(why);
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
    holds.close();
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
    holds.close();
    move(new StepPhase.Leaving(outcome, why), state, Text.of("step.leaving"));
  }

  public void end(StepState outcome, Text why, Instant now) {
    holds.close();
    time.end(now);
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
