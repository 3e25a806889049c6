package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.record.Mode;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.context.LeftOpenWarnings;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.forms.Forms;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.holds.HeldSteps;
import dev.tasuki.workflows.interpreter.state.FormMemory;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Builds the views of a run from its memory. */
public final class RunViews {

  private static final Comparator<Node> UNDOING_FIRST =
      Comparator.comparing((Node node) -> !node.unwinding())
          .thenComparingInt(Node::order)
          .thenComparing(node -> node.path);

  private final Run run;
  private final Gatekeeper gates;
  private final Forms forms;
  private final HeldSteps heldSteps;
  private final StepViews steps;
  private final ChangeViews changes;

  public RunViews(Run run, Gatekeeper gates, Forms forms, HeldSteps heldSteps) {
    this.run = run;
    this.gates = gates;
    this.forms = forms;
    this.heldSteps = heldSteps;
    this.steps = new StepViews(run);
    this.changes = new ChangeViews(run);
  }

  private RunState state() {
    RunMemory memory = run.memory;
    if (memory.outcome.isPresent()) {
      return memory.outcome.get();
    }
    if (run.paused()) {
      return RunState.PAUSED;
    }
    if (!run.holds().isEmpty() && (memory.ending.isEmpty() || settledButHeld())) {
      return RunState.HELD;
    }
    if (stopped().isPresent()) {
      return RunState.PAUSED;
    }
    if (memory.ending.isPresent()) {
      return memory.ending.get().undo() ? RunState.UNDOING : RunState.RUNNING;
    }
    boolean asks =
        memory.gates.values().stream().anyMatch(g -> g.state == GateMemory.State.OPEN)
            || memory.forms.values().stream().anyMatch(f -> f.state == FormMemory.State.OPEN);
    boolean works = memory.pending.values().stream().anyMatch(p -> p.purpose().works());
    return asks || (!works && !memory.pending.isEmpty()) ? RunState.WAITING : RunState.RUNNING;
  }

  /** Returns a step that a pause blocks. */
  private Optional<StepMemory> stopped() {
    return run.memory.steps.values().stream()
        .filter(step -> step.phase() instanceof StepPhase.Switched)
        .filter(
            step ->
                step.time.standstill().filter(by -> by.kind() == Standstill.Kind.PAUSE).isPresent())
        .findFirst();
  }

  private Text paused() {
    Text why =
        run.memory
            .pause
            .map(Pause::withWayOn)
            .or(() -> stopped().map(StepMemory::detail))
            .orElse(Text.EMPTY);
    boolean undo = run.memory.ending.filter(RunMemory.Ending::undo).isPresent();
    return Text.of("paused.now", undo ? Text.of("pause.undo-follows", why) : why);
  }

  /** Whether a run that is ending has nothing in progress, and so waits for a responder. */
  private boolean settledButHeld() {
    return run.memory.pending.isEmpty();
  }

  /** The items that wait for users, computed once per view. */
  private record Open(
      List<HeldStep> holds, List<OpenApproval> approvalRequests, List<OpenForm> forms) {
    /** The path of the step that most needs attention. */
    Optional<String> first() {
      return holds.stream()
          .map(HeldStep::path)
          .findFirst()
          .or(() -> approvalRequests.stream().map(OpenApproval::gate).findFirst())
          .or(() -> forms.stream().map(OpenForm::path).findFirst());
    }
  }

  private Open open() {
    return new Open(heldSteps.shown(), gates.shown(), forms.shown());
  }

  public OpenItems openItems() {
    return items(open());
  }

  private OpenItems items(Open open) {
    return new OpenItems(open.approvalRequests(), open.holds(), open.forms(), locks());
  }

  public RunView view() {
    return AnswerViews.addTo(view(open(), changes.of(run.changes.all()), steps.all()), run.memory);
  }

  /** Builds a partial view, at a cost that does not grow with the run. */
  public RunExcerpt excerpt() {
    int from = Math.max(0, run.memory.stack.size() - ChangeViews.AT_A_GLANCE);
    Open open = open();
    StepViews.Window window =
        steps.around(
            open.first().flatMap(run.tree::find).or(this::active), open.first().isPresent());
    RunView view =
        view(
            open,
            changes.of(run.changes.among(run.memory.stack.subList(from, run.memory.stack.size()))),
            window.steps());
    return new RunExcerpt(view, window.before(), window.after(), from > 0);
  }

  private RunView view(Open open, List<RunChange> changes, List<StepView> shown) {
    RunState state = state();
    StartRecord start = run.start.body();
    Text wrong = wrong(open);
    Text now = now(open, state);
    List<Text> notes = run.memory.notes();
    return new RunView(
        start.workflowId(),
        run.runbook.definition().id(),
        run.runbook.definition().title(),
        start.target(),
        details(start),
        new RunProgress(state, run.memory.ended, wrong, now, notes),
        items(open),
        changes,
        shown,
        List.of(),
        results(start, state));
  }

  private Text wrong(Open open) {
    List<Text> wrong = new ArrayList<>();
    new LeftOpenWarnings(run).line().ifPresent(wrong::add);
    run.start.body().alert().map(AlertOrigin::inWords).map(Text::literal).ifPresent(wrong::add);
    run.alertOver().ifPresent(wrong::add);
    open.holds().forEach(hold -> wrong.add(Text.join(": ", hold.path(), hold.whyText())));
    if (run.memory.ending.isPresent() && !run.memory.ending.get().outcome().good()) {
      wrong.add(
          run.memory
              .onceUndone
              .filter(run.memory.message()::equals)
              .orElse(run.memory.ending.get().messageText()));
    }
    return Run.cut(Text.join(" · ", wrong), 1000);
  }

  private Text now(Open open, RunState state) {
    if (run.memory.outcome.isPresent()) {
      return Text.of("now.ended", run.memory.outcome.get().word(), run.memory.message());
    }
    if (state == RunState.HELD) {
      HeldStep first = open.holds().getFirst();
      return Text.of("now.held", first.path(), String.join(", ", first.wayWords()));
    }
    if (state == RunState.PAUSED) {
      return paused();
    }
    if (!open.approvalRequests().isEmpty()) {
      OpenApproval first = open.approvalRequests().getFirst();
      Text who = ValueText.approvers(first.missing());
      return first.approved().isEmpty()
          ? Text.of("now.awaits-approval", who, first.ask(), first.expires())
          : Text.of(
              "now.awaits-more-approvals",
              first.given(),
              first.approvals().size(),
              who,
              first.ask(),
              first.expires());
    }
    if (!open.forms().isEmpty()) {
      OpenForm first = open.forms().getFirst();
      return Text.of("form.waiting", ValueText.anyOf(first.who()), first.promptText());
    }
    Optional<Text> locked =
        run.memory.steps.values().stream()
            .filter(step -> step.phase() instanceof StepPhase.Locking)
            .map(StepMemory::detail)
            .findFirst();
    if (locked.isPresent() && state == RunState.WAITING) {
      return locked.get();
    }
    if (active().isEmpty() && !run.memory.cleanUps.isEmpty()) {
      return Text.of("left-open.cleaning");
    }
    return active()
        .map(node -> Text.of(node.unwinding() ? "now.undoes" : "now.runs", doing(node)))
        .orElse(Text.of("now.about-to-begin"));
  }

  private Text doing(Node node) {
    StepMemory step = run.step(node);
    String label = run.templates.label(node);
    Text doing =
        step.calls.total() > 1
            ? Text.of("attempt.numbered", label, step.calls.total())
            : Text.literal(label);
    return step.detail().isEmpty() ? doing : Text.join(" · ", doing, step.detail());
  }

  /** The first step with pending work. Steps that are unwinding come first. */
  private Optional<Node> active() {
    return run.memory.pending.values().stream()
        .filter(p -> p.purpose() != Purpose.GROUP_LATE)
        .flatMap(p -> run.tree.find(p.path()).stream())
        .filter(n -> !n.root())
        .min(UNDOING_FIRST);
  }

  private List<RunLock> locks() {
    List<RunLock> locks = new ArrayList<>();
    run.memory.locks.forEach(
        (key, lock) ->
            locks.add(
                new RunLock(key, lock.held, lock.owner, lock.since, lock.holder, lock.place)));
    return locks;
  }

  private StartDetails details(StartRecord start) {
    return new StartDetails(
        run.reference.firstRunId(),
        start.definitionDigest(),
        start.requester(),
        start.mode(),
        start.reason(),
        start.parameters(),
        start.alert(),
        run.memory.started.orElse(start.at()),
        start.bundle(),
        start.occasion().flatMap(Occasion::triage),
        start.agent(),
        start.occasion().filter(Occasion::drill).isPresent(),
        start.origin());
  }

  private RunResults results(StartRecord start, RunState state) {
    return new RunResults(
        run.memory.evidence,
        run.memory.proposals,
        StepBindings.byName(run.memory.outputs.map(o -> Values.toJson(Kept.read(o))).orElse(null)),
        run.memory.verified.filter(_ -> state == RunState.DONE),
        run.memory.finding.or(() -> start.origin().flatMap(FixOrigin::parts)),
        run.memory.fix,
        state == RunState.DONE && start.mode() != Mode.EXECUTE && run.runbook.onlyReads()
            ? List.of(UnavailableFix.onlyReads(run.runbook.definition().id()))
            : List.of(),
        run.memory.caveat);
  }
}
