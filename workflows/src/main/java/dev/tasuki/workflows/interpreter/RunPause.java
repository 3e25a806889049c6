package dev.tasuki.workflows.interpreter;

import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.protocol.pause.SwitchWaits;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.context.StepTree;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.Optional;

/** Handles the commands that pause or resume this run. */
final class RunPause {
  private final Run run;

  RunPause(Run run, Runnable resumed) {
    this.run = run;
    run.receivers.callAbout(
        Purpose.PARENT_PAUSE,
        SwitchWaits.class,
        (call, answer) -> {
          if (answer.resumed() && inherited().equals(Optional.of(call.subject()))) {
            run.memory.pause.resumeWithParent();
            resumed.run();
          }
        },
        (_, failure) -> run.note(Text.of("pause.parent-unwatched", failure.message())));
  }

  /** Watches an inherited pause, since a parent that was reset may never forward the resume. */
  void watchParent() {
    if (run.memory.follows(RuleChange.PAUSED_CHILD_WATCHES_THE_SWITCHES)) {
      inherited()
          .ifPresent(since ->
              run.call(
                  StepTree.ROOT,
                  ServiceCall.PARENT_PAUSE,
                  since,
                  SwitchWait.ofPausedChild(run.reference),
                  "waits for a switch"));
    }
  }

  /** The start time of the pause, if it is inherited from a parent run. */
  private Optional<String> inherited() {
    return run.memory
        .pause
        .signed()
        .filter(it -> !it.name().equals(run.reference.workflowId()))
        .map(it -> it.since().toString());
  }

  /** Throws unless the command is for this run or a parent, and is newer than the last one. */
  void check(SwitchRecord order) {
    String id = run.reference.workflowId();
    boolean ours =
        order.scope() == SwitchScope.RUN
            && (id.equals(order.name()) || id.startsWith(order.name() + ":"));
    if (!ours) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("pause.other-run", Run.cut(order.name(), 100)));
    }
    if (run.memory.pause.isOutdated(order)) {
      throw new RunbookException(RunbookError.SWITCH_REFUSED, Text.of("pause.not-newer"));
    }
  }

  /** Pauses or resumes the run; its children are told. */
  void turn(Signed<SwitchRecord> signed) {
    run.memory.pause.turn(signed.body());
    run.children().forEach(child -> run.orders.add(new RunOrder.SwitchChild(child, signed)));
    watchParent();
  }
}
