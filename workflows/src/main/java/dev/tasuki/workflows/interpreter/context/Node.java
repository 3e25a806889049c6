package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.AskedApprovers;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.PreviewLinks;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One instance of a step in the run's tree. A step inside a loop has one node for each item. */
public final class Node {
  public final String path;

  /** The position in the outline. An inverse or a loop item uses that of its owning step. */
  public final PlacedStep placed;

  public final Step step;
  public final Role role;
  public final Frame frame;
  public final int depth;

  /** The enclosing step; absent at the top of the body, an undo, a finally or a guard. */
  final Optional<Node> parent;

  /** The step that owns this undo, {@code finally} or guard step, however deeply it is nested. */
  public final Optional<Node> origin;

  /** The index of this node's branch, case or loop item in its parent. */
  public final int part;

  public final List<Node> children = new ArrayList<>();
  public final List<Node> undo = new ArrayList<>();
  public final List<Node> lastly = new ArrayList<>();

  /** The index among the steps of the body; meaningless if {@link #aside} is true. */
  public int position;

  /** Caches the step's entry in the run's memory, until {@link Run#forget}. */
  Optional<StepMemory> memory = Optional.empty();

  /** Caches the facts of the step's action. */
  public Optional<ActionFacts> facts = Optional.empty();

  /**
   * The implicit gate of an agent's run, a connection test or a preview. It is computed lazily,
   * because the run's rules are not known yet when the tree is built.
   */
  Supplier<Optional<Gate>> addedGate = Optional::empty;

  public enum Role {
    BODY,
    /** All steps of one item of a loop. */
    ITEM,
    UNDO,
    /** An undo from the catalogue. It takes the inputs that the undone step actually ran with. */
    INVERSE,
    FINALLY,
    GUARD
  }

  Node(
      String path,
      PlacedStep placed,
      Step step,
      Role role,
      Frame frame,
      int depth,
      Optional<Node> parent,
      Optional<Node> origin,
      int part) {
    this.path = path;
    this.placed = placed;
    this.step = step;
    this.role = role;
    this.frame = frame;
    this.depth = depth;
    this.parent = parent;
    this.origin = origin;
    this.part = part;
  }

  /** Creates a node that undoes or guards this one. */
  Node beside(String path, PlacedStep placed, Step step, Role role) {
    return new Node(
        path, placed, step, role, frame, depth + 1, Optional.empty(), Optional.of(this), 0);
  }

  /** Whether it runs outside of the body's order: as undo, finally or guard. */
  public boolean aside() {
    return origin.isPresent();
  }

  /** Whether it is part of an undo or a {@code finally}. */
  public boolean unwinding() {
    return aside() && role != Role.GUARD;
  }

  public boolean item() {
    return parent.map(p -> p.step instanceof Step.Loop).orElse(false);
  }

  /** The loop items that are or enclose this step, innermost first. A cleanup has only its own. */
  public List<Node> items() {
    List<Node> items = new ArrayList<>();
    for (Node at = this; at.parent.isPresent(); at = at.parent.get()) {
      if (at.item()) {
        items.add(at);
      }
    }
    return items;
  }

  /** This step and the steps inside it, in order, without their cleanups. */
  public List<Node> withInner() {
    List<Node> all = new ArrayList<>();
    addTo(all);
    return all;
  }

  private void addTo(List<Node> all) {
    all.add(this);
    children.forEach(child -> child.addTo(all));
  }

  /** Throws unless the step is an action. */
  public Step.Action action() {
    return (Step.Action) step;
  }

  /** The step that previews this script. */
  public Optional<Node> preview() {
    return aside() || role == Role.ITEM
        ? Optional.empty()
        : PreviewLinks.previewOf(placed)
            .flatMap(before ->
                parent.orElseThrow().children.stream()
                    .filter(it -> it.placed == before)
                    .findFirst());
  }

  /** Whether the step is a manual task. */
  public boolean task() {
    return AskedApprovers.isTask(step);
  }

  public int order() {
    return placed.order();
  }

  /**
   * The step's own gate. Undo, {@code finally} and guard steps have none: the gate of their owning
   * step covers them.
   */
  public Optional<Gate> gate() {
    return aside() || role == Role.ITEM ? Optional.empty() : step.gate().or(addedGate);
  }

  /** The innermost gate that covers it: its own, or that of a group around it. */
  public Optional<Node> gatekeeper() {
    if (gate().isPresent()) {
      return Optional.of(this);
    }
    return around().flatMap(Node::gatekeeper);
  }

  /** The parent, or else the step that this undo, {@code finally} or guard belongs to. */
  public Optional<Node> around() {
    return parent.or(() -> origin);
  }

  /** Returns this node and all that enclose it, innermost first. */
  public List<Node> outwards() {
    List<Node> all = new ArrayList<>();
    Optional<Node> at = Optional.of(this);
    while (at.isPresent()) {
      all.add(at.get());
      at = at.get().around();
    }
    return all;
  }

  public boolean inside(Node ancestor) {
    return this == ancestor || parent.map(p -> p.inside(ancestor)).orElse(false);
  }

  public boolean root() {
    return parent.isEmpty() && origin.isEmpty();
  }
}
