package dev.tasuki.workflows.interpreter;

import dev.tasuki.protocol.activity.Canceller;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.context.StepTree;
import dev.tasuki.workflows.interpreter.holds.CancellationQuestion;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RunMemory;

/** Takes a cancellation in Temporal, and looks up who it says has sent it. */
final class Cancellation {
  private static final Text CANCELLED = Pause.CANCELLED;

  private final Run run;
  private final CancellationQuestion question;

  Cancellation(Run run, CancellationQuestion question) {
    this.run = run;
    this.question = question;
    run.receivers.call(
        Purpose.CANCELLER, Canceller.class, (_, who) -> by(who), (_, failure) -> unread(failure));
  }

  /**
   * A run that does not execute has nothing to undo, and ends unless a parent could react to that.
   */
  void requested(String reason) {
    if (run.start.body().mode() != Mode.EXECUTE && run.lineage.under().isEmpty()) {
      obey(reason);
      return;
    }
    question.ask();
    if (!reason.isBlank()) {
      run.note(Text.join(": ", CANCELLED, Run.cut(reason, 200)));
    }
    lookUpSender();
  }

  void obey(String reason) {
    Text why =
        reason.isBlank()
            ? Text.of("cancel.sentence", CANCELLED)
            : Text.join(": ", CANCELLED, Run.cut(reason, 300));
    run.stop(RunState.ABORTED, why, true);
    lookUpSender();
  }

  private void lookUpSender() {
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
    if (run.memory.isEnding()) {
      RunMemory.Ending ending = run.memory.ending().orElseThrow();
      Text message = ending.messageText().replace(CANCELLED, who);
      run.memory.endAs(
          new RunMemory.Ending(ending.outcome(), message, ending.undo(), ending.stop()));
    }
  }
}
