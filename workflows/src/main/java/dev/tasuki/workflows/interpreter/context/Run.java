package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StartCommandLine;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.SizeLimits;
import dev.tasuki.workflows.interpreter.state.FormMemory;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import dev.tasuki.workflows.interpreter.state.TimedMemory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The interpreter's shared context: the run's definition, its memory and the pending orders. */
public final class Run extends Outbox {
  private static final int MOST_NOTES = 20;

  private static final int DETAIL_CHARACTERS = 500;

  public final PinnedRunbook runbook;
  public final Signed<StartRecord> start;
  public final RunReference reference;
  public final Lineage lineage;
  public final StepTree tree;
  public final StepBindings scope;
  public final StepTemplates templates;
  public final DryRun dryRun;
  public final ActionCalls calls;
  public final UndoValues undoValues;
  public final AlteredValues altered;
  public final StepEnds ends;
  public final ResultReaders readers;
  public final Clicks clicks;
  public final ChangeList changes;
  public final ChangeTurns turns;
  public final Receivers receivers;
  public final RunSize size;
  public final DroppedItems dropped = new DroppedItems(this);

  /** The paths of steps that were held, some of which may have resumed. */
  private final SortedSet<String> mayBeHeld = new TreeSet<>();

  /** Requests another walk of the tree, because a waiting step may now be able to proceed. */
  public boolean again;

  public Run(
      PinnedRunbook runbook,
      Signed<StartRecord> start,
      RunReference reference,
      Lineage lineage,
      RunMemory memory,
      Instant now,
      SizeLimits limits) {
    super(memory, now);
    this.runbook = runbook;
    this.start = start;
    this.reference = reference;
    this.lineage = lineage;
    this.tree = new StepTree(runbook, memory, start.body());
    this.changes = new ChangeList(memory, tree);
    this.scope = new StepBindings(this);
    this.templates = new StepTemplates(this);
    this.dryRun = new DryRun(this);
    this.calls = new ActionCalls(this);
    this.ends = new StepEnds(this);
    this.undoValues = new UndoValues(this);
    this.altered = new AlteredValues(this, false);
    this.readers = new ResultReaders(runbook, tree);
    this.clicks = new Clicks(memory.clicks, start.body().workflowId(), reference.firstRunId());
    this.turns = new ChangeTurns(this);
    this.receivers = new Receivers(memory.pending, tree);
    this.size = new RunSize(this, limits);
    mayBeHeld.addAll(memory.steps().keySet());
  }

  public StepMemory step(Node node) {
    return tree.step(node);
  }

  /** Removes the state of a step and of the steps inside it, so that they can run afresh. */
  public void forget(Node node) {
    List<String> paths =
        memory.steps().keySet().stream()
            .filter(it -> it.equals(node.path) || it.startsWith(node.path + "/"))
            .toList();
    for (String path : paths) {
      memory.forgetStep(path);
      size.changed(path);
      tree.find(path).ifPresent(it -> it.memory = Optional.empty());
    }
  }

  void hold(Node node, Hold hold) {
    step(node).holdFor(hold);
    mayBeHeld.add(node.path);
    turns.watch(node);
  }

  /** The holds that wait for a responder's command, by step path. */
  public SortedMap<String, Hold> holds() {
    SortedMap<String, Hold> holds = new TreeMap<>();
    for (String path : mayBeHeld) {
      Optional.ofNullable(memory.steps().get(path))
          .flatMap(step -> step.holds.current())
          .ifPresent(hold -> holds.put(path, hold));
    }
    mayBeHeld.retainAll(holds.keySet());
    return holds;
  }

  public GateMemory gate(Node node) {
    return memory.gate(node.path);
  }

  public void sayOfWaiters(GateMemory gate, Text detail) {
    gate.waiters().forEach(waiter -> step(tree.node(waiter)).say(detail));
  }

  public FormMemory form(Node node) {
    return memory.form(node.path);
  }

  public ActionFacts facts(Node node) {
    return tree.facts(node);
  }

  /** Whether a step may start work. Only undo and {@code finally} may while the run is ending. */
  public boolean goesOn(Node node) {
    boolean open = memory.outcome().isEmpty();
    return node.unwinding() ? open : open && !memory.isEnding();
  }

  public boolean paused() {
    return pause().isPresent();
  }

  /** A cancellation from outside pauses the run at once, before a starter has signed that pause. */
  public Optional<Pause> pause() {
    return memory.pause.signed().or(() -> memory.pause.cancelledSince().map(this::byCancellation));
  }

  private Pause byCancellation(Instant since) {
    String id = reference.workflowId();
    return new Pause(
        SwitchScope.RUN, id, Pause.BY_CANCELLATION, Pause.CANCELLED.english(), since, List.of());
  }

  /** The step's target: the innermost override, or else the run's target. */
  public Target target(Node node) {
    for (Node around : node.outwards()) {
      Optional<Target> own = step(around).inputs.target();
      if (own.isPresent()) {
        return own.get();
      }
    }
    return start.body().target();
  }

  public boolean targetUnknown(Node node) {
    return node.step.cover().target().isPresent() && step(node).inputs.target().isEmpty();
  }

  /** Whether the runbook has a premise, and the run's rules check it. */
  public boolean hasPremise() {
    return memory.follows(RuleChange.PREMISE_IS_READ) && tree.premise().isPresent();
  }

  /** Requests a new check of the premise, if it still applies. */
  public void readPremise() {
    if (hasPremise()) {
      memory.premise.asked++;
      again = true;
    }
  }

  /** The notice that the run's alert has resolved, if it has. */
  public Optional<Text> alertOver() {
    Optional<Instant> at = memory.alertResolved().map(it -> it.truncatedTo(ChronoUnit.SECONDS));
    return start
        .body()
        .alert()
        .flatMap(alert -> at.map(it -> Text.of("run.alert-resolved", alert.name(), it)));
  }

  /** A change whose outcome is not known: its attempt was lost, or it is still under way. */
  public Optional<Node> unsettled() {
    return tree
        .inOrder(
            memory.steps(),
            step ->
                step.tries.unknown()
                    || step.phase() instanceof StepPhase.Acting
                    || step.phase() instanceof StepPhase.Probing
                    || step.phase() instanceof StepPhase.Resting)
        .stream()
        .filter(node ->
            step(node).tries.unknown() || tree.changes(node) || node.step instanceof Step.Run)
        .findFirst();
  }

  /** Whether the step, or one inside it, has a pending call or timer other than a group timeout. */
  public boolean busy(Node node) {
    return memory.pending.stream()
        .anyMatch(pending ->
            pending.purpose() != Purpose.GROUP_LATE
                && tree.find(pending.path()).map(n -> n.inside(node)).orElse(false));
  }

  /** Pushes a change's undo onto the stack. This must happen before the change starts. */
  public void registerUndo(Node node) {
    UndoState state = node.undo.isEmpty() ? UndoState.NONE : UndoState.REGISTERED;
    memory.push(RunMemory.Undoable.Kind.UNDO, node.path, state);
  }

  /**
   * Whether a lost attempt of a declared action, or of one with an idempotency token, is
   * unresolved. It must stay so while its retry waits for a backoff, a worker, a jar or an
   * approval. So does a lost script while its preview runs again.
   */
  public boolean inDoubt(Node node) {
    return step(node).tries.unknown()
        && (tree.declared(node) || keepsToken(node) || awaitsPreview(node));
  }

  private boolean awaitsPreview(Node node) {
    return step(node).holds.runsFirst().isPresent() && node.preview().isPresent();
  }

  private boolean keepsToken(Node node) {
    return memory.follows(RuleChange.DELAYED_REPEAT_STAYS_IN_DOUBT)
        && node.step instanceof Step.Action
        && facts(node).repeat() == Repeat.TOKEN;
  }

  /** The stack entry of the step's {@code finally}, if any. */
  public Optional<RunMemory.Undoable> lastly(Node node) {
    return memory.stack().stream()
        .filter(e -> e.kind == RunMemory.Undoable.Kind.FINALLY && e.path.equals(node.path))
        .findFirst();
  }

  /** The approvals of every gate around a step, outermost first. */
  public List<Signed<DecisionRecord>> decisions(Node node) {
    List<Signed<DecisionRecord>> all =
        node.around().map(p -> new ArrayList<>(decisions(p))).orElseGet(ArrayList::new);
    if (node.gate().isPresent()) {
      gate(node).decisions().stream()
          .filter(d -> d.body().verdict() == Verdict.APPROVE)
          .forEach(all::add);
    }
    return all;
  }

  /** Ends a step with this state. Its {@code finally} runs first, unless the run is ending. */
  public void over(Node node, StepState state, Text detail) {
    StepMemory step = step(node);
    size.changed(node.path);
    if (!node.aside() && !memory.isEnding() && lastly(node).isPresent()) {
      step.leave(state, cut(detail, DETAIL_CHARACTERS));
      dropLateTimer(step);
    } else {
      settle(node, state, detail);
    }
  }

  public void settle(Node node, StepState state, Text detail) {
    StepMemory step = step(node);
    step.end(state, cut(detail, DETAIL_CHARACTERS), now);
    noteProgress(node, step);
    dropLateTimer(step);
  }

  /** Work that has ended without a responder keeps the approval of a rollout alive. */
  private void noteProgress(Node node, StepMemory step) {
    boolean works =
        node.step instanceof Step.Action
            || node.step instanceof Step.Wait
            || node.step instanceof Step.Run;
    if (works && step.holds.count() == 0) {
      node.gatekeeper()
          .map(it -> memory.gates().get(it.path))
          .ifPresent(
              gate -> step.time.started().ifPresent(since -> gate.workedBetween(since, now)));
    }
  }

  private void dropLateTimer(StepMemory step) {
    step.inside.lateTimer().ifPresent(this::dropTimer);
    step.inside.forgetTimer();
  }

  /** Starts to end the run. If it is already ending, the first reason is kept. */
  public void end(RunState outcome, Text message, boolean undo) {
    if (!memory.isEnding()) {
      memory.endAs(new RunMemory.Ending(outcome, message, undo, false));
      deferFinallyToUnwinder();
    }
  }

  /** Ends the run at a user's request, which also asks running work to stop. */
  public void stop(RunState outcome, Text message, boolean undo) {
    if (undo && memory.leaves() && memory.follows(RuleChange.LEAVING_IS_FINAL)) {
      return;
    }
    memory.endAs(
        memory
            .ending()
            .filter(_ -> memory.timed().filter(TimedMemory::onlyWaits).isEmpty())
            .map(e ->
                new RunMemory.Ending(e.outcome(), e.messageText().followedBy(message), undo, true))
            .orElseGet(() -> new RunMemory.Ending(outcome, message, undo, true)));
    memory.timed().ifPresent(it -> it.waitOnly(false));
    deferFinallyToUnwinder();
  }

  /** Leaves each unstarted {@code finally} to the unwinder, which runs them in stack order. */
  private void deferFinallyToUnwinder() {
    for (Node node : tree.body()) {
      if (step(node).phase() instanceof StepPhase.Leaving left
          && lastly(node).map(e -> e.state == UndoState.REGISTERED).orElse(false)) {
        settle(node, left.state(), left.detailText());
      }
    }
  }

  /** Permanently abandons the unfinished steps inside this one. */
  public void leaveInside(Node node) {
    node.children.forEach(this::leave);
  }

  /** Permanently abandons an unfinished step and the steps inside it. */
  public void leave(Node node) {
    StepMemory step = step(node);
    if (!step.over()) {
      boolean entered = step.phase() instanceof StepPhase.Inside;
      leaveInside(node);
      settle(node, left(node, step, entered), lastWords(node, step.detail()));
    }
  }

  private StepState left(Node node, StepMemory step, boolean entered) {
    if (step.tries.unknown()) {
      return StepState.UNKNOWN;
    }
    if (step.state() == StepState.DENIED) {
      return StepState.DENIED;
    }
    if (entered) {
      boolean good = memory.ending().map(e -> e.outcome().good()).orElse(false);
      boolean cutShort =
          node.unwinding() && memory.follows(RuleChange.CLEANUP_STOPS_AT_ITS_TIMEOUT);
      return good && !cutShort ? StepState.DONE : StepState.FAILED;
    }
    boolean acted =
        memory.follows(RuleChange.GROUP_RETRY_BEGINS_A_NEW_TRY)
            ? step.mayHaveChanged()
            : step.tries.began();
    return acted || step.state() == StepState.HELD ? StepState.FAILED : StepState.NOT_RUN;
  }

  /** A step that is abandoned no longer waits for anything. */
  private static Text lastWords(Node node, Text detail) {
    boolean waited =
        Stream.of("run.waits", "run.lock", "run.asks", "form.waiting", "turn.unknown-outcome")
                .anyMatch(key -> detail.argumentOf(key, 0).isPresent())
            || List.of(Text.of("turn.other-items"), Text.of("run.preparing")).contains(detail);
    if (waited) {
      return Text.of("run.stopped-waiting");
    }
    return detail.isEmpty() ? plan(node) : detail;
  }

  private static Text plan(Node node) {
    return node.step instanceof Step.Action action
        ? Text.of("run.would-run", action.action())
        : Text.EMPTY;
  }

  public void begin(Node node) {
    step(node).time.start(now);
  }

  /** Proposes another runbook to users, with the exact command that starts it. */
  public void propose(Node node, String runbookId, SortedMap<String, Object> with) {
    altered
        .of(node, with)
        .first()
        .ifPresentOrElse(
            alteration -> note(AlterationText.ofProposal(runbookId, alteration)),
            () -> proposeRendered(node, runbookId, scope.render(node, with)));
  }

  /** Proposes a runbook with values that are data, and so are not evaluated. */
  public void proposeRendered(Node node, String runbookId, SortedMap<String, Object> values) {
    SortedMap<String, Object> parameters = start.body().forExecution(values);
    String command = StartCommandLine.of(runbookId, target(node), parameters, "");
    memory.report.add(new RunProposal(runbookId, parameters, command));
  }

  public void note(Text note) {
    List<String> notes = Text.inEnglish(memory.notes());
    if (notes.contains(note.english())) {
      return;
    }
    if (notes.size() < MOST_NOTES) {
      memory.addNote(cut(note, 300));
    } else if (notes.size() == MOST_NOTES && memory.follows(RuleChange.SAYS_NOTES_ARE_CUT)) {
      memory.addNote(Text.of("run.notes-left-out", MOST_NOTES));
    }
  }
}
