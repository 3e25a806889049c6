package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.ReplacedInputs;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Protects a run whose rules lack a later fix. It only refuses updates and adds to texts, so no
 * replay depends on it.
 */
record OlderRules(Run run) {

  void checkRetry(Node node, Hold hold, CommandRecord command) {
    if (hold.kind() == Hold.Kind.DEBT
        && !run.memory.follows(RuleChange.ROLLBACK_RESUMES_WHERE_IT_FAILED)) {
      doneInside(node)
          .findFirst()
          .ifPresent(done -> refuse(Text.of("older-rules.rollback", done.path)));
    }

    if (!command.fields().isEmpty()
        && node.step instanceof Step.Action action
        && action.probe().isPresent()
        && !run.memory.follows(RuleChange.PROBE_FITS_ITS_CHANGE)) {
      refuse(Text.of("older-rules.probe"));
    }
    if (!node.undo.isEmpty() && !run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE)) {
      List<String> kept =
          new ReplacedInputs(run.memory, run.tree, node).notFollowed(command.fields().keySet());
      if (!kept.isEmpty()) {
        refuse(Text.of("older-rules.input", String.join(", ", kept)));
      }
    }
  }

  /** Adds a warning to the hold's reason if a rollback would have to guess a value. */
  Optional<Text> warning(Node node, Hold hold) {
    boolean guesses =
        !run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE)
            && !node.undo.isEmpty()
            && run.step(node).tries.began()
            && run.undoValues.isResultMissing(node);
    return guesses ? Optional.of(Text.of("older-rules.result", hold.whyText())) : Optional.empty();
  }

  private Stream<Node> doneInside(Node node) {
    return node.children.stream()
        .flatMap(child -> isDoneChange(child) ? Stream.of(child) : doneInside(child));
  }

  private boolean isDoneChange(Node node) {
    StepMemory step = run.memory.steps().get(node.path);
    return step != null
        && step.state() == StepState.DONE
        && (node.step instanceof Step.Run
            || (run.tree.changes(node) && run.facts(node).repeat() != Repeat.SAFE));
  }

  private static void refuse(Text why) {
    throw new RunbookException(RunbookError.NOT_HELD, why);
  }
}
