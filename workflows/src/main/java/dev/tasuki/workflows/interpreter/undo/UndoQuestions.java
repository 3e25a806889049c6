package dev.tasuki.workflows.interpreter.undo;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.ReplacedInputs;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Holds an undo that needs a responder first. Each method returns whether the undo is held. */
record UndoQuestions(Run run) {
  /** A catalogue inverse that may itself do harm needs a responder's confirmation. */
  boolean asksForOrder(Node undo) {
    StepMemory step = run.step(undo);
    boolean asked =
        undo.role == Node.Role.INVERSE
            && !run.dryRun.on()
            && !step.holds.undoConfirmed()
            && (run.facts(undo.origin.orElseThrow()).inverse() instanceof Inverse.ByAction by
                && (by.asked() || run.facts(undo).risk().atLeast(Risk.DANGEROUS)));
    if (asked && step.holds.current().isEmpty()) {
      run.ends.hold(
          undo,
          Hold.Kind.UNDO_ASKED,
          RunbookError.UNDO_ASKED,
          Text.of("undo.may-harm", change(undo), run.templates.label(undo)),
          false);
    }
    return asked;
  }

  /** A responder must supply any output that an inverse needs and its change never returned. */
  boolean asksForValues(Node undo) {
    StepMemory step = run.step(undo);
    List<String> unknown = run.undoValues.unknown(undo);
    if (unknown.isEmpty() || step.over() || run.dryRun.on()) {
      return false;
    }
    if (step.holds.current().isEmpty()) {
      step.inputs.bind(run.undoValues.inputs(undo));
      Text why =
          Text.of(
              "undo.values-unknown",
              change(undo),
              undo.action().action(),
              String.join(", ", unknown));
      run.ends.hold(undo, Hold.Kind.UNDO_VALUES, RunbookError.UNDO_VALUES_UNKNOWN, why, false);
    }
    return true;
  }

  /**
   * Holds a runbook's undo or {@code finally} steps if they would not fit their change, or it may
   * still be running.
   */
  boolean asksAboutMisfit(Node first) {
    StepMemory step = run.step(first);
    boolean last =
        first.role == Node.Role.FINALLY && run.memory.follows(RuleChange.FINALLY_FITS_ITS_CHANGES);
    if ((first.role != Node.Role.UNDO && !last)
        || step.holds.undoConfirmed()
        // An abort without a rollback has ended the held step.
        || (last && step.over() && run.memory.leaves())
        || run.dryRun.on()
        || !run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE)) {
      return false;
    }
    Optional<Text> why =
        (last
                ? misfitsOfFinally(first)
                : Stream.concat(mayStillRun(first).stream(), misfit(first).stream()))
            .reduce((one, other) -> Text.join(" ", one, other));
    if (why.isPresent() && step.holds.current().isEmpty()) {
      run.ends.hold(
          first, Hold.Kind.UNDO_MISFIT, RunbookError.UNDO_VALUES_UNKNOWN, why.get(), false);
    }
    return why.isPresent();
  }

  private Stream<Text> misfitsOfFinally(Node first) {
    Node owner = first.origin.orElseThrow();
    return owner.withInner().stream()
        .filter(it -> run.tree.changes(it) && run.step(it).mayHaveChanged())
        .flatMap(change -> {
          SortedMap<String, Object> replaced = run.step(change).inputs.replaced();
          replaced
              .keySet()
              .retainAll(
                  new ReplacedInputs(run.memory, run.tree, change)
                      .keptByFinally(owner, replaced.keySet()));
          return replaced.isEmpty()
              ? Stream.empty()
              : Stream.of(
                  Text.of(
                      "bound.finally-misfit",
                      run.templates.label(change),
                      Run.cut(ValueText.of(replaced), 200)));
        })
        .limit(1);
  }

  private Optional<Text> mayStillRun(Node first) {
    return first
        .origin
        .filter(it -> run.memory.leftOpen.warnings().containsKey(it.path))
        .map(_ -> Text.of("undo.change-may-run", change(first)));
  }

  private Optional<Text> misfit(Node first) {
    Node change = first.origin.orElseThrow();
    SortedMap<String, Object> replaced = run.step(change).inputs.replacedInThisTry();
    replaced
        .keySet()
        .retainAll(new ReplacedInputs(run.memory, run.tree, change).notFollowed(replaced.keySet()));
    if (!replaced.isEmpty()) {
      return Optional.of(
          Text.of("undo.other-inputs", change(first), Run.cut(ValueText.of(replaced), 200)));
    }
    return run.undoValues.isResultMissing(change)
        ? Optional.of(Text.of("undo.result-unknown", change(first)))
        : Optional.empty();
  }

  private String change(Node undo) {
    return run.templates.label(undo.origin.orElseThrow());
  }
}
