package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.FormMemory;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.Hold;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Decides which items of long loops one view shows with their steps. */
final class Fold {
  private static final int UNCERTAIN_HOLDS = 3;

  /** The loops that get counts, in order. */
  final List<Node> loops = new ArrayList<>();

  /** The steps of the body that are shown, in order. */
  final List<Node> body = new ArrayList<>();

  private final Run run;
  private final boolean folds;
  private final Set<Node> shown = new LinkedHashSet<>();
  private boolean hides;

  /** Shows every item. */
  static Fold none(Run run) {
    return new Fold(run, false, List.of(), false);
  }

  /**
   * Shows the items of these steps.
   *
   * @param withSamples whether a loop without any such item shows one that is typical
   */
  static Fold around(Run run, List<Node> steps, boolean withSamples) {
    return new Fold(run, true, steps, withSamples);
  }

  private Fold(Run run, boolean folds, List<Node> steps, boolean withSamples) {
    this.run = run;
    this.folds = folds;
    steps.forEach(step -> shown.addAll(step.outwards()));
    var _ = run.tree.body(); // Gives the steps their positions.
    visit(run.tree.root(), withSamples);
  }

  /** The steps whose items every summary shows: those that responders have to look at first. */
  static List<Node> needingAttention(Run run, Set<Node> latestFailures) {
    List<Node> held = run.holds().keySet().stream().map(run.tree::node).toList();
    List<Node> steps = new ArrayList<>(latestFailures);
    Set<Node> loops = new LinkedHashSet<>();
    latestFailures.forEach(it -> loops.add(it.items().getLast().around().orElseThrow()));
    held.stream()
        .filter(it ->
            run.step(it).holds.current().orElseThrow().kind() != Hold.Kind.STEP
                || loops.stream().noneMatch(it::inside))
        .filter(it -> it.outwards().stream().anyMatch(LoopItems::areMany))
        .sorted(Comparator.comparing(it -> !run.step(it).tries.unknown()))
        .limit(UNCERTAIN_HOLDS)
        .forEach(steps::add);
    steps.addAll(run.tree.inOrder(run.memory.gates(), GateMemory::asking));
    steps.addAll(run.tree.inOrder(run.memory.forms(), form -> form.state == FormMemory.State.OPEN));
    return steps;
  }

  private void visit(Node node, boolean withSamples) {
    if (!node.root() && !node.aside()) {
      body.add(node);
    }
    List<Node> inside = node.children;
    if (hasCounts(node)) {
      loops.add(node);
    }
    if (folds && LoopItems.areMany(node)) {
      if (withSamples && inside.stream().noneMatch(shown::contains)) {
        shown.add(sample(node));
      }
      if (withSamples) {
        inside.stream().filter(this::hasSkippedStep).findFirst().ifPresent(shown::add);
      }
      inside = inside.stream().filter(shown::contains).toList();
      hides |= inside.size() < node.children.size();
    }
    inside.forEach(child -> visit(child, withSamples));
    node.undo.forEach(undo -> visit(undo, withSamples));
    node.lastly.forEach(last -> visit(last, withSamples));
  }

  /** A short loop gets counts only if it has gone on without some of its items. */
  private boolean hasCounts(Node node) {
    return LoopItems.areMany(node)
        || (node.step instanceof Step.Loop
            && node.children.stream().anyMatch(it -> run.step(it).loop.dropped().isPresent()));
  }

  /** Such a step has usually failed, and its change must not hide behind the healthy items. */
  private boolean hasSkippedStep(Node item) {
    return item.withInner().stream().anyMatch(it -> run.step(it).holds.skippedBy().isPresent());
  }

  /** The first item that has not ended, or else the last. */
  private Node sample(Node loop) {
    return loop.children.get(Math.min(run.step(loop).inside.cursor(), loop.children.size() - 1));
  }

  boolean hidesAny() {
    return hides;
  }

  boolean shows(Node node) {
    return !hides
        || node.outwards().stream()
            .noneMatch(it ->
                it.item() && !shown.contains(it) && LoopItems.areMany(it.around().orElseThrow()));
  }
}
