package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.AlteredInputs;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Outbox;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.forms.Forms;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.guards.Guards;
import dev.tasuki.workflows.interpreter.locks.Locks;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.util.Optional;

/** Leads an action step to its next attempt: inputs, approval, guards, time and locks. */
final class Actions {
  private static final Duration FOR_A_CLEAN_UP = Duration.ofSeconds(10);

  private final Run run;
  private final SlowReads slowReads;
  private final Gatekeeper gates;
  private final Guards guards;
  private final Locks locks;
  private final Forms forms;
  private final Standstills standstills;
  private final Previews previews;
  private final ReadsTogether together;
  private final ExecutionCalls executions;

  Actions(
      Run run,
      Gatekeeper gates,
      Guards guards,
      Locks locks,
      Forms forms,
      Standstills standstills,
      Previews previews) {
    this.previews = previews;
    this.run = run;
    this.slowReads = new SlowReads(run);
    this.gates = gates;
    this.guards = guards;
    this.locks = locks;
    this.forms = forms;
    this.standstills = standstills;
    this.together = new ReadsTogether(run);
    this.executions = new ExecutionCalls(run);
  }

  /** Renders the inputs, checks any approval, and starts the first attempt. */
  void enter(Node node) {
    if (previews.renewIfUsed(node)) {
      return;
    }
    StepMemory step = run.step(node);
    run.begin(node);
    step.showRunning();
    if (run.size.holdIfFull(node)) {
      return;
    }
    try {
      new AlteredInputs(run).checkAction(node);
      step.inputs.bind(
          run.size.checkedInputs(node, run.templates.inputs(node, node.action().with())));
      run.size.changed(node.path);
      if (run.tree.approvable(node) && !node.aside() && !run.dryRun.on()) {
        if (run.tree.changes(node) && outOfTime(node)) {
          return;
        }
        if (node.gatekeeper().isPresent() && !approved(node, step)) {
          return;
        }
      }
    } catch (RunbookException e) {
      run.ends.fail(node, e);
      return;
    }
    start(node);
  }

  /** Whether the action may start now. If not, requests approval or starts a preview. */
  private boolean approved(Node node, StepMemory step) {
    if (previews.renewIfLapsed(node) || !gates.confirmInputs(node)) {
      return false;
    }
    if (handlerCompares(node, step) && gates.useApprovedFacts(node)) {
      return true;
    }
    step.look(run.calls.look(Purpose.LOOK, node.path, node, step.inputs.values()));
    step.say(Text.of("approval.rechecking"));
    return false;
  }

  /**
   * Whether the handler itself compares all approved facts just before it sends. That holds only
   * for a first attempt: later ones tolerate an earlier attempt's effects, and a manual task has no
   * handler.
   */
  private boolean handlerCompares(Node node, StepMemory step) {
    return run.memory.follows(RuleChange.APPROVED_CHANGE_IS_PREVIEWED_ONCE)
        && !node.task()
        && step.calls.inGroup() == 0
        && !step.tries.unknown();
  }

  /** Starts the first attempt, after checking any guards. */
  private void start(Node node) {
    if (guards.wanted(node)) {
      guards.begin(node);
    } else {
      attempt(node);
    }
  }

  private boolean outOfTime(Node node) {
    Duration longest = run.runbook.definition().maxDuration();
    if (run.memory.time.spent(run.now).compareTo(longest) <= 0) {
      return false;
    }
    run.ends.hold(
        node,
        Hold.Kind.MAX_DURATION,
        RunbookError.STEP_LATE,
        Text.of("run.time", ValueText.of(longest)),
        false);
    return true;
  }

  void looked(Node node, Look look) {
    if (run.dryRun.on()) {
      run.dryRun.looked(node, look);
      return;
    }
    if (gates.confirmFacts(node, look)) {
      run.step(node).say(Text.EMPTY);
      start(node);
    }
  }

  /** Starts one attempt, unless the step has to wait or has timed out. */
  void attempt(Node node) {
    StepMemory step = run.step(node);
    if (run.paused()) {
      standstills.stopped(node, run.pause().orElseThrow());
      return;
    }
    if (previews.renewIfUsed(node) || run.turns.defer(node)) {
      return;
    }
    ActionFacts facts = run.facts(node);
    boolean changes = run.tree.changes(node);
    boolean gated = run.tree.approvable(node) && node.gatekeeper().isPresent();
    if ((changes || gated) && run.dryRun.on()) {
      step.look(run.calls.look(Purpose.LOOK, node.path, node, step.inputs.values()));
      return;
    }
    if (changes && run.memory.losses.mayHaveLostAbort()) {
      Text why = Text.of("failover.may-be-aborted");
      run.ends.hold(node, Hold.Kind.RESET, RunbookError.RUN_RESET, why, false);
      return;
    }
    Duration left;
    Optional<Duration> whole = Optional.empty();
    try {
      run.scope.keeping(node);
      if (step.time.deadline().isEmpty()) {
        step.time.limitTo(run.now.plus(timeout(node)));
      }
      left = Duration.between(run.now, step.time.deadline().get());
      if (run.tree.detached(node) && node.action().until().isEmpty()) {
        // A script that starts late gets all its time, since stopping it midway can do harm.
        whole = Optional.of(timeout(node));
      }
    } catch (RunbookException e) {
      run.ends.fail(node, e);
      return;
    }
    // However short `within` is, allow time for one response, because later steps read it.
    boolean unheard = node.action().until().isPresent() && step.result.output().isEmpty();
    if (unheard && left.compareTo(facts.total()) < 0) {
      left = facts.total();
    }
    if (left.compareTo(Duration.ofSeconds(1)) < 0 && step.calls.total() > 0) {
      run.ends.late(node, WaitStatus.atDeadline(run, node));
      return;
    }
    if (new CleanUpCalls(run).isRunningFor(node)) {
      run.ends.rest(
          node,
          Purpose.BACKOFF,
          FOR_A_CLEAN_UP,
          run.templates.label(node) + " · after its cleanup");
      return;
    }
    if (changes && !node.aside() && locks.missing(node)) {
      return;
    }
    if (changes
        && node.unwinding()
        && run.memory.follows(RuleChange.CLEANUP_KEEPS_TO_ITS_LOCKS)
        && !locks.readyToUndo(node.origin.orElseThrow())) {
      step.time.dropDeadline();
      step.enter();
      return;
    }
    if (changes && !node.aside() && run.start.body().mode() != Mode.DIAGNOSE) {
      run.registerUndo(node);
    }
    if (run.tree.declared(node)
        || (changes && run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE))) {
      step.tries.prepareAttempt();
    }
    step.calls.begin(run.now);
    step.showRunning();
    if (node.task()) {
      if (run.memory.follows(RuleChange.TASK_IS_HELD_AFTER_A_RESET)) {
        step.look(run.calls.checkReset(node));
      } else {
        forms.askTask(node, left);
      }
      return;
    }
    left = left.compareTo(Duration.ofSeconds(1)) < 0 ? Duration.ofSeconds(1) : left;
    if (run.tree.detached(node)) {
      executions.reserve(node, whole.orElse(left));
      return;
    }
    run.calls.sending(node);
    Duration longest = facts.attempt().compareTo(left) < 0 ? facts.attempt() : left;
    step.act(
        run.call(
            node.path,
            Purpose.ATTEMPT,
            "",
            node.action().action(),
            changes ? CallKind.CHANGE : CallKind.READ,
            run.calls.of(node, step).followedBy(together.after(node)),
            slowReads.timeouts(
                node, new Outbox.Timeouts(longest, facts.heartbeat(), changes ? longest : left)),
            run.templates.label(node) + " · attempt " + step.calls.total()));
  }

  /** Assigns a manual task, after a check that no reset hides an earlier assignment. */
  void assign(Node node) {
    StepMemory step = run.step(node);
    if (run.paused()) {
      step.calls.turnAway();
      standstills.stopped(node, run.pause().orElseThrow());
      return;
    }
    if (run.turns.defer(node)) {
      step.calls.turnAway();
      return;
    }
    Duration left = Duration.between(run.now, step.time.deadline().orElseThrow());
    forms.askTask(node, left.toSeconds() < 1 ? Duration.ofSeconds(1) : left);
  }

  private Duration timeout(Node node) {
    Step.Action action = node.action();
    Optional<Template> limit = action.until().map(Until::within).or(action::timeout);
    return limit.map(t -> run.templates.duration(node, t)).orElseGet(() -> usual(node));
  }

  /**
   * The default timeout. A read that the runbook can continue without gets the time of only one
   * attempt, so an unreachable target does not delay the run.
   */
  private Duration usual(Node node) {
    ActionFacts facts = run.facts(node);
    boolean spared =
        run.memory.follows(RuleChange.OPTIONAL_READS_GIVE_UP_EARLY)
            && !run.tree.changes(node)
            && !run.tree.detached(node)
            && node.step.head().onFailure() == OnFailure.CONTINUE;
    return spared && facts.attempt().compareTo(facts.total()) < 0 ? facts.attempt() : facts.total();
  }
}
