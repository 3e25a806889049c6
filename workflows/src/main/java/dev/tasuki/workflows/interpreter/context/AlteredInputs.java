package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.systems.Quotations;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Refuses a change or a loop that would take an altered value. It also looks ahead, so that nobody
 * approves or begins a change whose undo would be refused. Each check needs a new instance.
 */
public final class AlteredInputs {
  private final Run run;
  private final AlteredValues ahead;

  public AlteredInputs(Run run) {
    this.run = run;
    this.ahead = new AlteredValues(run, true);
  }

  /** A step that would take an altered value, and what to tell its responders. */
  public record Refused(Node step, Text why) {}

  /**
   * Checks an action that is about to begin, and the cleanup that it relies on.
   *
   * @throws RunbookException {@code VALUE_ALTERED}
   */
  public void checkAction(Node node) {
    if (!run.altered.arePossible() || node.role == Node.Role.INVERSE) {
      return;
    }
    if (!run.tree.changes(node)) {
      run.step(node).inputs.markAltered(run.altered.of(node, written(node)));
      return;
    }
    refuse(ofChange(run.altered, node));
    refuse(inCleanup(cleanupAround(node)).map(Refused::why));
  }

  /** The undo of a change of a system, and every {@code finally} around it. */
  private List<Node> cleanupAround(Node node) {
    if (node.aside() || !run.tree.changes(node) || Quotations.onlyQuotes(node.action().action())) {
      return List.of();
    }
    List<Node> cleanup = new ArrayList<>(node.undo);
    node.outwards().forEach(around -> cleanup.addAll(around.lastly));
    return List.copyOf(cleanup);
  }

  /**
   * Checks the list of a loop that is about to begin.
   *
   * @throws RunbookException {@code VALUE_ALTERED}
   */
  public void checkLoop(Node node, Step.Loop loop) {
    Alterations list = run.altered.of(node, loop.in());
    refuse(ofList(node.path, list));
    run.step(node).inputs.markAltered(list);
  }

  private static void refuse(Optional<Text> why) {
    if (why.isPresent()) {
      throw new RunbookException(RunbookError.VALUE_ALTERED, why.get());
    }
  }

  /** Looks through steps that are still to come, in their order, and through their cleanup. */
  public Optional<Refused> among(List<Node> steps) {
    if (!run.altered.arePossible()) {
      return Optional.empty();
    }
    List<Node> cleanup =
        steps.stream()
            .flatMap(node -> Stream.concat(cleanupAround(node).stream(), node.lastly.stream()))
            .distinct()
            .toList();
    return first(steps, this::foresee).or(() -> inCleanup(cleanup));
  }

  private static <T, R> Optional<R> first(List<T> all, Function<T, Optional<R>> check) {
    return all.stream().map(check).flatMap(Optional::stream).findFirst();
  }

  private Optional<Refused> inCleanup(List<Node> steps) {
    return first(
        steps.stream().filter(node -> node.role != Node.Role.INVERSE && mayRun(node)).toList(),
        node -> foresee(node).or(() -> inCleanup(node.children)));
  }

  private boolean mayRun(Node node) {
    if (node.parent.isPresent() && node.parent.get().step instanceof Step.Choose choose) {
      for (int i = 0; i <= node.part && i < choose.cases().size(); i++) {
        if (isSurely(node.parent.get(), choose.cases().get(i).when(), i < node.part)) {
          return false;
        }
      }
    }
    return node.step.head().when().filter(when -> isSurely(node, when, false)).isEmpty();
  }

  private boolean isSurely(Node node, Expression condition, boolean value) {
    try {
      return run.scope.isSettled(node, condition)
          && Expressions.test(condition, run.scope.of(node)) == value;
    } catch (RunbookException e) {
      // The condition cannot be evaluated before the change has run, so it may go either way.
      return false;
    }
  }

  private Optional<Refused> foresee(Node node) {
    Optional<Text> why = Optional.empty();
    switch (node.step) {
      case Step.Action _ when run.tree.changes(node) -> why = ofChange(ahead, node);
      case Step.Action read ->
          ahead.foresee(
              node, ahead.of(node, written(node)).derived().and(ahead.of(node, read.keep())));
      case Step.Set set -> ahead.foresee(node, ahead.of(node, set.values()));
      case Step.Block block -> ahead.foresee(node, ahead.of(node, block.with()));
      case Step.Loop loop -> {
        Alterations list = ahead.of(node, loop.in());
        ahead.foresee(node, list);
        why = ofList(node.path, list);
        if (why.isEmpty() && (node.aside() || run.step(node).loop.items().isEmpty())) {
          why = inLoopWithoutItems(node, node.placed);
        }
      }
      case Step.Leaf _, Step.Composite _ -> {}
    }
    return why.map(text -> new Refused(node, text));
  }

  /** A loop without items has no nodes yet, so only values from outside it can be checked. */
  private Optional<Text> inLoopWithoutItems(Node loop, PlacedStep placed) {
    Step step = placed.step();
    if (step instanceof Step.Block
        || step instanceof Step.Choose
        || (placed != loop.placed && step.head().when().isPresent())) {
      return Optional.empty();
    }
    Optional<Text> own =
        step instanceof Step.Action action
                && run.runbook.facts(action.action(), action.with()).risk().changes()
            ? ofInputs(loop.path + "/" + step.name(), action, ahead.of(loop, action.with()))
            : Optional.empty();
    return own.or(() -> first(placed.inside(), inner -> inLoopWithoutItems(loop, inner)));
  }

  private Optional<Text> ofChange(AlteredValues values, Node node) {
    Alterations inputs = values.of(node, written(node));
    for (Node around : node.outwards()) {
      String target = around.step.cover().target().map(Template::text).orElse("");
      inputs = inputs.and(values.of(around, target).under("target"));
    }
    return ofInputs(node.path, node.action(), inputs);
  }

  /** An input that a responder has replaced no longer comes from the runbook's template. */
  private SortedMap<String, Object> written(Node node) {
    SortedMap<String, Object> written = new TreeMap<>(node.action().with());
    if (!node.aside()) {
      written.keySet().removeAll(run.step(node).inputs.replaced().keySet());
    }
    return written;
  }

  private static Optional<Text> ofInputs(String step, Step.Action action, Alterations inputs) {
    return first(
        inputs.parts().keySet().stream()
            .filter(input -> !Quotations.mayQuote(action.action(), input))
            .toList(),
        input -> inputs.part(input).first().map(it -> AlterationText.ofInput(step, input, it)));
  }

  /** An item may have an altered field, as long as no change takes that field. */
  private static Optional<Text> ofList(String step, Alterations list) {
    return list.shape()
        .first()
        .or(() -> list.anyPart().whole())
        .map(alteration -> AlterationText.ofLoop(step, alteration));
  }
}
