package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.loop.LeftOut;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.runs.view.parts.StepPreview;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.context.ChangeList;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.forms.Forms;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.holds.HeldSteps;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.undo.TimedChanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds the views of a run from its memory. */
public final class RunViews {

  private final Run run;
  private final RequestViews requests;
  private final LoopViews loops;
  private final Forms forms;
  private final HeldSteps heldSteps;
  private final StepViews steps;
  private final RunHeadline headline;
  private final ChangeViews changes;
  private final TimedChanges timed;

  public RunViews(Run run, Gatekeeper gates, Forms forms, HeldSteps heldSteps, TimedChanges timed) {
    this.run = run;
    this.timed = timed;
    this.requests = new RequestViews(run, gates);
    this.loops = new LoopViews(run);
    this.forms = forms;
    this.heldSteps = heldSteps;
    this.headline = new RunHeadline(run);
    this.steps = new StepViews(run);
    this.changes = new ChangeViews(run);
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

  private Open open(List<RequestViews.Whole> asked, Fold fold, List<Node> focus) {
    return new Open(
        Stream.concat(
                heldSteps.cancellation().shown().stream(), heldSteps.shown(fold::shows).stream())
            .toList(),
        asked.stream().map(it -> requests.shown(it, fold, focus)).toList(),
        forms.shown());
  }

  public OpenItems openItems() {
    return items(open(requests.open(), Fold.none(run), List.of()));
  }

  /**
   * The open requests and holds that the caller has not seen yet, with every step.
   *
   * @param isNew takes a word, a path and a revision
   */
  public OpenItems unseen(Predicate<String> isNew) {
    List<OpenApproval> approvals = new ArrayList<>();
    run.memory
        .gates()
        .forEach((path, gate) -> {
          if (gate.isOpen() && isNew.test("question " + path + " " + gate.revision())) {
            requests.open().stream()
                .filter(it -> it.request().gate().equals(path))
                .forEach(it -> approvals.add(requests.shown(it, Fold.none(run), List.of())));
          }
        });
    List<HeldStep> held =
        new ArrayList<>(
            heldSteps.shown(
                it -> isNew.test("hold " + it.path + " " + run.step(it).holds.count())));
    heldSteps
        .cancellation()
        .shown()
        .filter(it -> isNew.test("hold " + it.path() + " " + it.revision()))
        .ifPresent(held::add);
    List<OpenForm> asked =
        forms.shown().stream()
            .filter(it -> isNew.test("form " + it.path() + " " + it.revision()))
            .toList();
    return new OpenItems(approvals, held, asked, List.of());
  }

  public List<String> objects() {
    return new TouchedObjects(run).names();
  }

  public Rerun failedItems() {
    return new FailedItems(run).find();
  }

  private OpenItems items(Open open) {
    return new OpenItems(
        open.approvalRequests(), open.holds(), open.forms(), locks(), timed.shown());
  }

  /** The view with every item of every loop. */
  public RunView view(ItemSelection selection) {
    return view(requests.open(), Fold.none(run), List.of(), selection);
  }

  /** The view with only some items of each long loop; empty if the selection names no item. */
  public Optional<RunView> folded(ItemSelection selection) {
    List<RequestViews.Whole> asked = requests.open();
    if (selection.item().isEmpty()) {
      return Optional.of(view(asked, summary(asked), List.of(), selection));
    }
    return run.tree
        .find(selection.item())
        .or(() ->
            run.tree.body().stream()
                .filter(it -> it.item() && run.templates.itemName(it).equals(selection.item()))
                // Several loops may go over the same hosts.
                .min(Comparator.comparing(it -> run.step(it).over())))
        .map(focus ->
            view(
                asked,
                focus.outwards().stream().anyMatch(Node::item)
                    ? Fold.around(run, List.of(focus), true)
                    : summary(asked),
                focus.outwards(),
                selection));
  }

  /**
   * Shows the items that need attention, and those of the latest change and of the current work.
   */
  private Fold summary(List<RequestViews.Whole> asked) {
    List<Node> wanted = new ArrayList<>(Fold.needingAttention(run, heldSteps.offeringRetryOfAll()));
    wanted.addAll(RequestViews.samples(asked));
    if (asked.isEmpty() && run.holds().isEmpty()) {
      headline.active().ifPresent(wanted::add);
    }
    return Fold.around(run, wanted, true);
  }

  private RunView view(
      List<RequestViews.Whole> asked, Fold fold, List<Node> focus, ItemSelection selection) {
    Open open = open(asked, fold, focus);
    List<ChangeList.ChangedStep> shown =
        run.changes.all().stream().filter(it -> fold.shows(it.node())).toList();
    RunView view = view(open, changes.of(shown), steps.all(fold), steps.previews(fold));
    return AnswerViews.addTo(withLoops(view, asked, fold, selection), run.memory);
  }

  private RunView withLoops(
      RunView view, List<RequestViews.Whole> asked, Fold fold, ItemSelection selection) {
    if (fold.loops.isEmpty()) {
      return view;
    }
    ItemStates states = new ItemStates(run);
    return view.withLoops(
        fold.loops.stream()
            .map(loop ->
                loops.of(loop, states, selection, item -> RequestViews.particulars(asked, item)))
            .toList(),
        Optional.of(fold).filter(Fold::hidesAny).map(_ -> leftOut(view, asked, fold)));
  }

  private LeftOut leftOut(RunView view, List<RequestViews.Whole> asked, Fold fold) {
    List<ChangeList.ChangedStep> hidden =
        run.changes.all().stream().filter(it -> !fold.shows(it.node())).toList();
    int undone = (int) hidden.stream().filter(it -> it.undo() == UndoState.UNDONE).count();
    int undoable =
        (int)
            hidden.stream()
                .filter(it ->
                    (it.undo() == UndoState.REGISTERED || it.undo() == UndoState.RUNNING)
                        && !(it.node().step instanceof Step.Run))
                .count();
    int covered =
        asked.stream().mapToInt(RequestViews.Whole::size).sum()
            - view.open().approvals().stream()
                .mapToInt(it -> it.steps().size() + it.asides().size())
                .sum();
    return new LeftOut(
        run.tree.body().size() - fold.body.size(),
        (int)
            run.holds().keySet().stream().map(run.tree::node).filter(it -> !fold.shows(it)).count(),
        covered,
        undoable,
        hidden.size() - undone - undoable,
        undone);
  }

  /** Builds a partial view, which renders no more steps as the run grows. */
  public RunExcerpt excerpt() {
    List<RequestViews.Whole> asked = requests.open();
    boolean folds = run.memory.follows(RuleChange.LONG_LOOPS_ARE_FOLDED);
    Fold fold = folds ? summary(asked) : Fold.none(run);
    List<RunMemory.Undoable> stack =
        fold.hidesAny()
            ? run.memory.stack().stream().filter(it -> fold.shows(run.tree.node(it.path))).toList()
            : run.memory.stack();
    int from = Math.max(0, stack.size() - ChangeViews.AT_A_GLANCE);
    Open open = open(asked, fold, List.of());
    StepViews.Window window =
        steps.around(
            fold,
            open.first().flatMap(run.tree::find).or(headline::active),
            open.first().isPresent());
    RunView view =
        view(
            open,
            changes.of(run.changes.among(stack.subList(from, stack.size()))),
            window.steps(),
            List.of());
    return new RunExcerpt(
        folds ? withLoops(view, asked, fold, ItemSelection.SAMPLES) : view,
        window.before(),
        window.after(),
        from > 0);
  }

  private RunView view(
      Open open, List<RunChange> changes, List<StepView> shown, List<StepPreview> previews) {
    RunState state = headline.state();
    StartRecord start = run.start.body();
    OpenItems items = items(open);
    Text wrong = headline.wrong(items);
    Text now = headline.now(items, state);
    List<Text> notes = run.memory.notes();
    return new RunView(
        start.workflowId(),
        run.runbook.definition().id(),
        run.runbook.definition().title(),
        start.target(),
        details(start),
        new RunProgress(state, run.memory.ended(), wrong, now, notes)
            .withUnderWay(this.changes.underWay()),
        items,
        changes,
        shown,
        List.of(),
        results(start, state, previews));
  }

  private List<RunLock> locks() {
    List<RunLock> locks = new ArrayList<>();
    run.memory
        .locks
        .byKey()
        .forEach((key, lock) ->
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
        run.memory.started().orElse(start.at()),
        start.bundle(),
        start.occasion().flatMap(Occasion::triage),
        start.agent(),
        start.occasion().filter(Occasion::drill).isPresent(),
        start.origin());
  }

  private RunResults results(StartRecord start, RunState state, List<StepPreview> previews) {
    return new RunResults(
        run.memory.report.evidence(),
        run.memory.report.proposals(),
        StepBindings.byName(
            run.memory.report.outputs().map(o -> Values.toJson(Kept.read(o))).orElse(null)),
        run.memory.report.verified().filter(_ -> state == RunState.DONE),
        run.memory.report.finding().or(() -> start.origin().flatMap(FixOrigin::parts)),
        run.memory.report.fix(),
        state == RunState.DONE && start.mode() != Mode.EXECUTE && run.runbook.onlyReads()
            ? List.of(UnavailableFix.onlyReads(run.runbook.definition().id()))
            : List.of(),
        run.memory.caveat(),
        previews);
  }
}
