package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.runbook.check.StepOrder;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PreviewLinks;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.List;

/** Determines the options that responders have for a held step, such as retry, skip or undo. */
final class WaysOn {
  private final Run run;

  WaysOn(Run run) {
    this.run = run;
  }

  /**
   * The options for a held step.
   *
   * @param leaving whether the step is being stopped
   */
  List<WayOn> of(Node node, Hold.Kind kind, boolean unknown, boolean leaving) {
    if (kind == Hold.Kind.CHANGED_MEANWHILE) {
      return List.of(WayOn.RETRY, WayOn.SKIP, WayOn.ABORT);
    }
    List<WayOn> ways = new ArrayList<>();
    boolean done = mayBeDone(node, kind, unknown, leaving);
    if (done && unknown) {
      ways.add(WayOn.DONE);
    }
    if (unknown && leaving) {
      ways.add(WayOn.SKIP);
    } else if (kind != Hold.Kind.DEBT || node.aside()) {
      ways.add(WayOn.RETRY);
    }
    if (!unknown && mayBeMissing(node, kind) && !run.readers.any(node)) {
      ways.add(WayOn.SKIP);
    }
    if (done && !unknown) {
      ways.add(WayOn.DONE);
    }
    if (kind == Hold.Kind.FREEZE
        && run.step(node).time.standstill().stream().anyMatch(WaysOn::passable)) {
      ways.add(WayOn.PASS);
    }
    if (kind == Hold.Kind.REBOUND) {
      ways.add(WayOn.ACCEPT);
    }
    boolean undoable = run.start.body().mode() != Mode.DIAGNOSE && !node.aside();
    if (undoable && !run.memory.isEnding()) {
      ways.add(WayOn.UNDO);
    }
    ways.add(WayOn.ABORT);
    return List.copyOf(ways);
  }

  /** Whether {@code done} is offered. While stopping, it only confirms that the change happened. */
  private boolean mayBeDone(Node node, Hold.Kind kind, boolean unknown, boolean leaving) {
    if (kind == Hold.Kind.REBOUND
        || kind == Hold.Kind.DEBT
        || kind == Hold.Kind.UNDO_VALUES
        || kind == Hold.Kind.UNDO_MISFIT) {
      return true;
    }
    if (unknown) {
      return leaving
          || node.aside()
          || (node.step instanceof Step.Action action
              ? action.evidence().isEmpty()
              : !run.readers.any(node));
    }
    return kind == Hold.Kind.STEP
        && mayBeMissing(node, kind)
        && !PreviewLinks.isPreview(node.step)
        && asked(node)
        && !hasUnapprovedUndo(node);
  }

  /**
   * Whether a responder has replaced inputs that the undo would take, and no gate has passed them.
   */
  private boolean hasUnapprovedUndo(Node node) {
    StepMemory step = run.step(node);
    return run.memory.follows(RuleChange.DONE_NEEDS_APPROVED_INPUTS)
        && node.gatekeeper().isPresent()
        && !node.undo.isEmpty()
        && !step.inputs.replaced().isEmpty()
        && step.tries.approval().isEmpty();
  }

  private static boolean passable(Standstill by) {
    return by.frozen().filter(frozen -> !frozen.approvers().isEmpty()).isPresent();
  }

  /** Whether the step is an action that may be skipped or done manually. */
  private boolean mayBeMissing(Node node, Hold.Kind kind) {
    return (kind == Hold.Kind.STEP || kind == Hold.Kind.FREEZE)
        && !node.aside()
        && node.step instanceof Step.Action action
        && (action.evidence().isEmpty() || isOnlyShown(node));
  }

  /**
   * A pasted read has {@code evidence} so that its output is kept. A run can do without it, unless
   * it is the last record before an irreversible change.
   */
  private boolean isOnlyShown(Node read) {
    if (!run.tree.isOneOff() || run.tree.changes(read)) {
      return false;
    }
    List<Node> later =
        run.tree.body().stream().filter(it -> StepOrder.follows(it.placed, read.placed)).toList();
    return later.stream()
        .filter(it -> run.tree.changes(it) && run.tree.risk(it).atLeast(Risk.IRREVERSIBLE))
        .allMatch(change -> later.stream().anyMatch(it -> recordsBefore(it, change)));
  }

  private static boolean recordsBefore(Node node, Node change) {
    return node.step instanceof Step.Action action
        && action.evidence().isPresent()
        && StepOrder.surelyBefore(node.placed, change.placed);
  }

  /** Whether the change's gate, if it has one, has ever been approved. */
  private boolean asked(Node node) {
    return !run.tree.changes(node)
        || node.gatekeeper().map(gate -> !run.gate(gate).passages().isEmpty()).orElse(true);
  }
}
