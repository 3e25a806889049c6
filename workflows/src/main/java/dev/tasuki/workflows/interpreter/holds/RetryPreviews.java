package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.parts.RetryPreview;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.changes.Repetition;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says beforehand which changes {@link Retries} will repeat. */
record RetryPreviews(Run run, Attempts attempts) {
  RetryPreview of(Node node, Hold hold) {
    StepMemory step = run.step(node);
    if (hold.kind() == Hold.Kind.UNKNOWN
        && (step.calls.probeOwed() || step.detached.execution().isPresent())) {
      return new RetryPreview(
          (step.detached.execution().isPresent() ? Repetition.ATTACH : Repetition.PROBE).word(),
          List.of());
    }
    List<String> repeats =
        resumed(node, hold).filter(this::hasActed).map(it -> it.path).distinct().toList();
    boolean token =
        run.inDoubt(node)
            && run.facts(node).repeat() == Repeat.TOKEN
            && step.resets.blocking().isEmpty();
    Repetition kind = token ? Repetition.SAME_TOKEN : Repetition.CHANGES;
    return new RetryPreview((repeats.isEmpty() ? Repetition.NOTHING : kind).word(), repeats);
  }

  private Stream<Node> resumed(Node node, Hold hold) {
    return switch (hold.kind()) {
      case UNDO_ASKED, UNDO_VALUES, UNDO_MISFIT, CHANGED_MEANWHILE -> Stream.empty();
      case UNKNOWN, FREEZE, REBOUND, MAX_DURATION -> Stream.of(node);
      case RESET ->
          run.holds().entrySet().stream()
              .filter(it -> it.getValue().kind() == Hold.Kind.RESET)
              .map(it -> run.tree.node(it.getKey()));
      case GATE, GROUP -> node.withInner().stream().filter(it -> !run.step(it).over());
      case DEBT -> unfinished(node);
      case STEP -> hold.code() == RunbookError.EVIDENCE_LOST ? Stream.empty() : restarted(node);
    };
  }

  private Stream<Node> restarted(Node node) {
    Optional<Node> before =
        run.step(node).until.gaveUp() ? attempts.changeToRepeat(node) : checkedBy(node);
    return Stream.concat(before.stream().flatMap(this::restarted), Stream.of(node));
  }

  private Stream<Node> unfinished(Node node) {
    return Stream.concat(
        Stream.of(node),
        node.children.stream().filter(it -> !run.tree.isSettled(it)).flatMap(this::unfinished));
  }

  private boolean hasActed(Node node) {
    StepMemory step = run.step(node);
    return node.step instanceof Step.Run
        ? step.calls.total() > 0
        : run.tree.changes(node) && step.mayHaveChanged();
  }

  /**
   * The change that the retry of a held {@code assert} makes a second time. A plug-in's settings
   * may point elsewhere by then.
   */
  Optional<Node> secondEffect(Node node) {
    return checkedBy(node)
        .filter(it ->
            !node.aside()
                && run.tree.changes(it)
                && (run.facts(it).repeat() != Repeat.SAFE || run.tree.declared(it)));
  }

  /** The latest action whose result an {@code assert} reads. Its retry runs that action first. */
  Optional<Node> checkedBy(Node node) {
    return node.step instanceof Step.Assert check
        ? StepBindings.read(check.condition()).stream()
            .flatMap(reference -> run.scope.meant(node, reference).stream())
            .filter(it -> it.step instanceof Step.Action && run.step(it).over())
            .max(Comparator.comparingInt(Node::order))
        : Optional.empty();
  }
}
