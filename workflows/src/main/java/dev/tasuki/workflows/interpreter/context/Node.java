package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.AskedApprovers;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.ActionFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One instance of a step in the run's tree. A step inside a loop has one node for each item. */
public final class Node {
  public final String path;

  /**
   * The step's position in the outline. A catalogue inverse or a loop item uses that of its owning
   * step.
   */
  public final PlacedStep placed;

  public final Step step;
  public final Role role;
  public final Frame frame;
  public final int depth;

  /** Around it in the same list; absent at the top of the body, an undo, a finally or a guard. */
  final Optional<Node> parent;

  /**
   * For an undo, {@code finally} or guard step, and all steps inside it: the step that it belongs
   * to.
   */
  public final Optional<Node> origin;

  /** Which branch or case of its parent it stands in. */
  public final int part;

  public final List<Node> children = new ArrayList<>();
  public final List<Node> undo = new ArrayList<>();
  public final List<Node> lastly = new ArrayList<>();

  /** Among the steps of the body; of no meaning for what stands aside. */
  public int position;

  /** Of its action, once they were asked for. */
  public Optional<ActionFacts> facts = Optional.empty();

  /**
   * The gate that it has because an agent started the run, or for a connection test. It depends on
   * the rules of the run, which are not known yet when the tree is built.
   */
  Supplier<Optional<Gate>> addedGate = Optional::empty;

  /** What a step is there for. */
  public enum Role {
    BODY,
    /** All steps of one item of a loop. */
    ITEM,
    UNDO,
    /**
     * An undo that the catalogue defines. It takes the inputs that the undone step actually ran
     * with.
     */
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

  /** A step that undoes or guards this one. */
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

  /** Whether it stands for all steps of one item of a loop. */
  public boolean item() {
    return parent.map(p -> p.step instanceof Step.Loop).orElse(false);
  }

  /** Only of a step that is an action. */
  public Step.Action action() {
    return (Step.Action) step;
  }

  /** Whether it is an action that responders carry out. */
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

  /** Itself and all around it, innermost first. */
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
