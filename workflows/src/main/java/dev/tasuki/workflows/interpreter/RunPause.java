package dev.tasuki.workflows.interpreter;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.util.List;
import java.util.Optional;

/** Orders of users to pause or resume this run. */
final class RunPause {
  private final Run run;

  RunPause(Run run) {
    this.run = run;
  }

  /**
   * Whether an order about this run, or the one that runs it, is new.
   *
   * @throws RunbookException saying why it is not
   */
  void check(SwitchRecord order) {
    String id = run.reference.workflowId();
    boolean ours =
        order.scope() == SwitchScope.RUN
            && (id.equals(order.name()) || id.startsWith(order.name() + ":"));
    if (!ours) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("pause.other-run", Run.cut(order.name(), 100)));
    }
    if (run.memory.switchedAt.filter(at -> !order.at().isAfter(at)).isPresent()) {
      throw new RunbookException(RunbookError.SWITCH_REFUSED, Text.of("pause.not-newer"));
    }
  }

  /** Pauses or resumes the run; its children are told. */
  void turn(Signed<SwitchRecord> signed) {
    SwitchRecord order = signed.body();
    run.memory.switchedAt = Optional.of(order.at());
    run.memory.pause =
        order.paused()
            ? Optional.of(
                new Pause(
                    order.scope(),
                    order.name(),
                    order.person().name(),
                    order.reason(),
                    order.at(),
                    List.of()))
            : Optional.empty();
    run.children().forEach(child -> run.orders.add(new RunOrder.SwitchChild(child, signed)));
  }
}
