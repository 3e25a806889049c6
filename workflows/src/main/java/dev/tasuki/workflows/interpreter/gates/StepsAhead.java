package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Frame;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Predicts, for an approval request, which steps will run and which of their inputs are known. */
final class StepsAhead {
  /** Under one gate, with the gate's own step. */
  private static final int MOST_STEPS = 10_001;

  private final Run run;

  StepsAhead(Run run) {
    this.run = run;
  }

  /** Returns an unfinished step inside the gate that a template tree or expression depends on. */
  Optional<String> waitsFor(Node gate, Node reader, Object tree) {
    return waitsFor(gate, reader, StepBindings.read(tree));
  }

  private Optional<String> waitsFor(Node gate, Node reader, SortedSet<Reference> read) {
    return read.stream()
        .flatMap(reference -> waitsFor(gate, reader, reference).stream())
        .findFirst();
  }

  Optional<String> waitsFor(Node gate, Node reader, Reference reference) {
    if (reference.root().equals("params")) {
      return parameter(gate, reader, reference);
    }
    return run.scope
        .meant(reader, reference)
        .filter(node -> (node.inside(gate) && !run.step(node).over()) || run.dryRun.lacks(node))
        .map(node -> node.path);
  }

  /** A block's parameter is known once the value passed to it is known. */
  private Optional<String> parameter(Node gate, Node reader, Reference reference) {
    Frame frame = reader.frame.withParameters();
    if (frame.kind != Frame.Kind.BLOCK) {
      return Optional.empty();
    }
    Node block = frame.owner.orElseThrow();
    Object given = ((Step.Block) block.step).with().get(reference.name());
    return given == null || run.step(block).inside.entered() || !block.inside(gate)
        ? Optional.empty()
        : waitsFor(gate, block, given);
  }

  /** The gate's steps that may still run, including the items of loops whose lists are known. */
  List<Node> inside(Node gate) {
    List<Node> all = new ArrayList<>();
    collect(gate, gate, all);
    return all;
  }

  private void collect(Node gate, Node node, List<Node> all) {
    if (run.step(node).over() || run.dropped.isSkippedBeforeItsTurn(node) || !mayRun(gate, node)) {
      return;
    }
    all.add(node);
    if (all.size() > MOST_STEPS && run.memory.follows(RuleChange.GATE_REFUSES_TOO_MUCH)) {
      throw new RunbookException(
          RunbookError.VALUE_OUT_OF_BOUNDS, Text.of("gate.too-many-steps", MOST_STEPS - 1));
    }
    if (node.step instanceof Step.Loop loop
        && !run.step(node).inside.entered()
        && waitsFor(gate, node, loop.in()).isEmpty()) {
      LoopItems.foresee(run, node);
    }
    Optional<Integer> chosen =
        node.step instanceof Step.Choose choose ? chosen(gate, node, choose) : Optional.empty();
    for (Node child : node.children) {
      if (chosen.isEmpty() || chosen.get() == child.part) {
        collect(gate, child, all);
      }
    }
  }

  /** Whether the step may run: its {@code when} is absent, true, or cannot be evaluated yet. */
  private boolean mayRun(Node gate, Node node) {
    Optional<Expression> when = node.step.head().when();
    return node == gate
        || when.isEmpty()
        || waitsFor(gate, node, when.get()).isPresent()
        || Expressions.test(when.get(), run.scope.of(node));
  }

  private Optional<Integer> chosen(Node gate, Node node, Step.Choose choose) {
    if (run.step(node).inside.entered()) {
      return Optional.of(run.step(node).inside.chosen());
    }
    for (int i = 0; i < choose.cases().size(); i++) {
      Expression when = choose.cases().get(i).when();
      if (waitsFor(gate, node, when).isPresent()) {
        return Optional.empty();
      }
      if (Expressions.test(when, run.scope.of(node))) {
        return Optional.of(i);
      }
    }
    return Optional.of(choose.cases().size());
  }
}
