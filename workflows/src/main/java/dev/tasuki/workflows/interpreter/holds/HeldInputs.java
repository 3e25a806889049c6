package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.input.FilledAnswer;
import dev.tasuki.runbook.outline.PreviewLinks;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Determines which inputs of a held step a responder may override, and which results to enter. */
final class HeldInputs {
  /** The other inputs of a script are constant, since they decide what code runs and as whom. */
  private static final List<String> OPEN_IN_SCRIPTS =
      List.of("host", "namespace", "workload", "pod", "container", "env", "secrets");

  private final Run run;

  HeldInputs(Run run) {
    this.run = run;
  }

  /** Why a retry cannot run the step with other inputs; empty if it can. */
  Optional<Text> unchangeable(Node node, Hold hold) {
    if (node.aside() || !(node.step instanceof Step.Action)) {
      return Optional.of(Text.of("retry.not-body-action"));
    }
    if (run.tree.isOneOff()) {
      return Optional.of(Text.of("one-off.inputs-fixed"));
    }
    if (node.preview().isPresent() || PreviewLinks.changeOf(node.placed).isPresent()) {
      return Optional.of(Text.of("retry.previewed"));
    }
    if (hold.code() == RunbookError.EVIDENCE_LOST && run.tree.changes(node)) {
      return Optional.of(Text.of("retry.only-evidence"));
    }
    if (run.inDoubt(node)
        && (hold.kind() != Hold.Kind.UNKNOWN || run.step(node).calls.probeOwed())) {
      return Optional.of(Text.of("retry.may-have-happened"));
    }
    return switch (hold.kind()) {
      case STEP -> Optional.empty();
      case UNKNOWN ->
          switch (run.facts(node).repeat()) {
            case PROBE, ASK -> Optional.empty();
            case ATTACH ->
                run.step(node).detached.execution().map(_ -> Text.of("execution.inputs-fixed"));
            case SAFE, TOKEN -> Optional.of(Text.of("retry.may-have-happened"));
          };
      case GATE ->
          run.memory.follows(RuleChange.INPUTS_CHANGE_AT_A_HELD_GATE)
              ? Optional.empty()
              : Optional.of(Text.of("retry.awaits-approval"));
      case GROUP,
          MAX_DURATION,
          RESET,
          FREEZE,
          UNDO_ASKED,
          UNDO_VALUES,
          UNDO_MISFIT,
          CHANGED_MEANWHILE,
          REBOUND,
          DEBT ->
          Optional.of(Text.of("retry.not-failed"));
    };
  }

  /** Inputs that a retry may change: all but those that decide what the action does. */
  List<String> changeable(Node node, Hold hold) {
    if (hold.kind() == Hold.Kind.UNDO_VALUES) {
      return run.undoValues.unknown(node);
    }
    if (unchangeable(node, hold).isPresent()) {
      return List.of();
    }
    TreeSet<String> names = new TreeSet<>(input(node).keySet());
    run.facts(node).chosenBy().forEach(names::remove);
    if (run.tree.script(node)) {
      names.retainAll(OPEN_IN_SCRIPTS);
    }
    return List.copyOf(names);
  }

  /** The inputs that the step ran with or would run with, as far as they are known. */
  SortedMap<String, Object> input(Node node) {
    SortedMap<String, Object> input = new TreeMap<>();
    if (node.step instanceof Step.Action action && node.role != Node.Role.INVERSE) {
      input.putAll(action.with());
    }
    input.putAll(run.step(node).inputs.values());
    input.putAll(run.step(node).inputs.replaced());
    return input;
  }

  /** The result fields that a responder can enter after doing the step manually. */
  FilledAnswer answer(Node node) {
    ValueType output = run.facts(node).output();
    Step.Action action = node.action();
    return action.keep().isEmpty()
        ? FilledAnswer.whole(output)
        : FilledAnswer.kept(action.keep(), output);
  }

  /** The result fields that later steps require. */
  List<String> needed(Node node, Hold hold) {
    if (node.aside() || !(node.step instanceof Step.Action) || !hold.ways().contains(WayOn.DONE)) {
      return List.of();
    }
    // If the run is ending, no later step reads the result.
    if (run.memory.isEnding() || !run.readers.any(node)) {
      return List.of();
    }
    FilledAnswer answer = answer(node);
    return run.readers.fields(node, new TreeSet<>(answer.fields().keySet())).stream()
        .filter(name -> !(answer.type(name) instanceof ValueType.Maybe))
        .toList();
  }

  /** Manual work needs proof, such as a ticket. Confirming an unknown outcome does not. */
  static boolean proofNeeded(Hold hold) {
    return !hold.unknown() && hold.ways().contains(WayOn.DONE);
  }
}
