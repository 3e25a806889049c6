package dev.tasuki.interpreter;

import dev.tasuki.attempt.Canceller;
import dev.tasuki.interpreter.context.Run;
import dev.tasuki.interpreter.context.ServiceCall;
import dev.tasuki.interpreter.context.StepTree;
import dev.tasuki.interpreter.protocol.CallFailure;
import dev.tasuki.interpreter.state.Purpose;
import dev.tasuki.interpreter.state.RunMemory;
import dev.tasuki.run.RunState;
import java.util.regex.Matcher;

/** Somebody cancelled the run in Temporal itself: it undoes, and its history says who it was. */
final class Cancellation {
  private static final String CANCELLED = "Cancelled in Temporal";

  private final Run run;

  Cancellation(Run run) {
    this.run = run;
    run.receivers.call(
        Purpose.CANCELLER, Canceller.class, (_, who) -> by(who), (_, failure) -> unread(failure));
  }

  void asked(String reason) {
    run.stop(
        RunState.ABORTED, CANCELLED + (reason.isBlank() ? "." : ": " + Run.cut(reason, 300)), true);
    run.call(StepTree.ROOT, ServiceCall.CANCELLER, "", run.reference, "who cancelled the run");
  }

  private void by(Canceller canceller) {
    String identity = canceller.identity().isBlank() ? "unknown" : canceller.identity();
    told(CANCELLED + " by " + Run.cut(identity, 200) + ", as Temporal's history says");
  }

  private void unread(CallFailure failure) {
    told(CANCELLED + " by unknown: its history could not be read: " + failure.message());
  }

  private void told(String who) {
    run.note(who);
    run.memory.ending =
        run.memory.ending.map(
            ending ->
                new RunMemory.Ending(
                    ending.outcome(),
                    ending.message().replaceFirst(CANCELLED, Matcher.quoteReplacement(who)),
                    ending.undo(),
                    ending.stop()));
  }
}
