package dev.tasuki.workflows.interpreter;

import dev.tasuki.protocol.activity.Canceller;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.context.StepTree;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RunMemory;

/** Rolls back a run that was cancelled directly in Temporal, and looks up who cancelled it. */
final class Cancellation {
  private static final Text CANCELLED = Text.of("cancel.in-temporal");

  private final Run run;

  Cancellation(Run run) {
    this.run = run;
    run.receivers.call(
        Purpose.CANCELLER, Canceller.class, (_, who) -> by(who), (_, failure) -> unread(failure));
  }

  void asked(String reason) {
    Text why =
        reason.isBlank()
            ? Text.of("cancel.sentence", CANCELLED)
            : Text.join(": ", CANCELLED, Run.cut(reason, 300));
    run.stop(RunState.ABORTED, why, true);
    run.call(StepTree.ROOT, ServiceCall.CANCELLER, "", run.reference, "who cancelled the run");
  }

  private void by(Canceller canceller) {
    String identity = canceller.identity().isBlank() ? "unknown" : canceller.identity();
    told(Text.of("cancelled.by", Run.cut(identity, 200)));
  }

  private void unread(CallFailure failure) {
    told(Text.of("cancel.by-unknown", CANCELLED, failure.message()));
  }

  private void told(Text who) {
    run.note(who);
    run.memory.ending =
        run.memory.ending.map(ending ->
            new RunMemory.Ending(
                ending.outcome(),
                ending.messageText().replace(CANCELLED, who),
                ending.undo(),
                ending.stop()));
  }
}
