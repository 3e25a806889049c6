package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.StepPreview;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Builds one view entry for each step of a run. */
final class StepViews {
  /** The number of steps shown at once. {@code BEFORE} of them precede the step in focus. */
  private static final int WINDOW = 60;

  private static final int BEFORE = 20;
  private static final int MOST_PREVIEWS = 10;

  private final Run run;

  /** Caches the ended steps of the last window by path, since titles are costly to evaluate. */
  private Map<String, StepView> ended = new TreeMap<>();

  StepViews(Run run) {
    this.run = run;
  }

  /** A range of steps, with the number of body steps omitted before and after it. */
  record Window(List<StepView> steps, int before, int after) {}

  List<StepView> all(Fold fold) {
    List<StepView> steps = of(fold.body, this::label, fold);
    addOwnEnd(steps, fold);
    return withOmissions(steps, true);
  }

  /** A window is made at every event, so it looks ahead only while the run waits for users. */
  Window around(Fold fold, Optional<Node> focus, boolean waitsForUsers) {
    List<Node> body = fold.body;
    int position = focus.map(this::position).orElse(0);
    int at = (int) body.stream().filter(it -> it.position < position).count();
    int from = Math.max(0, Math.min(at - BEFORE, body.size() - WINDOW));
    int to = Math.min(body.size(), from + WINDOW);
    List<StepView> steps = of(unfolded(body.subList(from, to)), this::title, fold);
    if (to == body.size()) {
      addOwnEnd(steps, fold);
    }
    ended = new TreeMap<>();
    steps.stream()
        .filter(step -> step.ended().isPresent())
        .forEach(step -> ended.put(step.path(), step));
    return new Window(withOmissions(steps, waitsForUsers), from, body.size() - to);
  }

  /** The results of the latest preview steps, in order. Each of the others has only its line. */
  List<StepPreview> previews(Fold fold) {
    return fold.body.reversed().stream()
        .flatMap(node -> preview(node).map(it -> new StepPreview(node.path, it.preview())).stream())
        .limit(MOST_PREVIEWS)
        .toList()
        .reversed();
  }

  private Optional<PreviewFacts> preview(Node node) {
    boolean previews =
        node.step instanceof Step.Action action && action.action().equals(PreviewScript.NAME);
    return previews && run.step(node).state() == StepState.DONE
        ? run.step(node).result.output().flatMap(PreviewFacts::of)
        : Optional.empty();
  }

  private List<StepView> withOmissions(List<StepView> steps, boolean looksAhead) {
    Omissions omissions = new Omissions(run, looksAhead);
    return steps.stream()
        .map(step -> step.withOmission(run.tree.find(step.path()).flatMap(omissions::of)))
        .toList();
  }

  /** Drops the steps that {@link StepView#folded} would hide. */
  private List<Node> unfolded(List<Node> nodes) {
    List<Node> shown = new ArrayList<>();
    int deepest = Integer.MAX_VALUE;
    for (Node node : nodes) {
      if (node.depth <= deepest) {
        shown.add(node);
        StepState state = run.step(node).state();
        boolean idle = state == StepState.PENDING || state == StepState.SKIPPED;
        deepest = idle && node.step instanceof Step.Block ? node.depth : Integer.MAX_VALUE;
      }
    }
    return shown;
  }

  private String title(Node node) {
    StepView last = ended.get(node.path);
    return last != null && last.ended().equals(run.step(node).time.ended())
        ? last.title()
        : label(node);
  }

  /** Adds the operation to the label of an AWS call, to tell such calls apart. */
  private String label(Node node) {
    String label = run.templates.label(node);
    if (!(node.step instanceof Step.Action action) || !(label + " ").startsWith(node.path + " ")) {
      return label;
    }
    return action
        .awsOperation()
        .map(operation -> node.path + " " + operation + label.substring(node.path.length()))
        .orElse(label);
  }

  /** A step outside the body, such as an undo, takes the position of the step that owns it. */
  private int position(Node node) {
    Node at = node;
    while (at.aside()) {
      at = at.origin.orElseThrow();
    }
    return at.position;
  }

  private List<StepView> of(List<Node> nodes, Function<Node, String> title, Fold fold) {
    List<StepView> steps = new ArrayList<>();
    Deque<Node> open = new ArrayDeque<>();
    for (Node node : nodes) {
      addFinally(open, node.depth, steps, fold);
      steps.add(step(node, title.apply(node)));
      node.undo.forEach(undo -> addAside(undo, steps, fold));
      open.push(node);
    }
    addFinally(open, 0, steps, fold);
    return steps;
  }

  /** Closes the open steps down to this depth, so that a {@code finally} follows its group. */
  private void addFinally(Deque<Node> open, int depth, List<StepView> steps, Fold fold) {
    while (!open.isEmpty() && open.element().depth >= depth) {
      open.pop().lastly.forEach(last -> addAside(last, steps, fold));
    }
  }

  /**
   * Adds the runbook's {@code finally}, which includes a team's own steps. Older runs show it only
   * with settings, because a changed view schedules an activity that their histories lack.
   */
  private void addOwnEnd(List<StepView> steps, Fold fold) {
    if (run.memory.follows(RuleChange.OWN_FINALLY_IS_SHOWN) || !run.runbook.settings().isEmpty()) {
      run.tree.root().lastly.forEach(last -> addAside(last, steps, fold));
    }
  }

  private void addAside(Node node, List<StepView> steps, Fold fold) {
    StepMemory memory = run.memory.steps().get(node.path);
    if (memory != null && memory.time.started().isPresent()) {
      steps.add(step(node, label(node)));
    }
    node.children.stream().filter(fold::shows).forEach(child -> addAside(child, steps, fold));
  }

  private StepView step(Node node, String title) {
    StepMemory step = run.step(node);
    return new StepView(
        node.path,
        node.depth,
        node.item() ? "item" : node.step.kind(),
        title,
        node.step instanceof Step.Action action ? action.action() : "",
        step.state(),
        step.detail().isEmpty()
            ? preview(node).map(PreviewFacts::inWords).orElse(Text.EMPTY)
            : step.detail(),
        step.calls.total(),
        step.time.started(),
        step.time.ended(),
        step.detached.link(),
        Optional.empty());
  }
}
