package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.protocol.activity.CancelledRun;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.context.StepTree;
import dev.tasuki.workflows.interpreter.state.Purpose;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Pauses a run that was cancelled in Temporal, and asks a member whether it goes on, rolls back or
 * ends. Nobody has signed a cancellation, so it must not decide that.
 */
public final class CancellationQuestion {
  private final Run run;
  private final Attempts attempts;

  CancellationQuestion(Run run, Attempts attempts) {
    this.run = run;
    this.attempts = attempts;
    run.receivers.call(
        Purpose.PAUSE_CANCELLED,
        Object.class,
        (_, _) -> {},
        (_, failure) -> run.note(Text.of("cancel.pause-unsent", failure.message())));
  }

  /** A run that is being left as it is has nothing to ask. */
  public void ask() {
    if (!run.memory.leaves()) {
      run.memory.pause.askAboutCancellation(run.now);
    }
  }

  /** Ends the question, because a member or the parent has said how the run goes on. */
  public void close() {
    if (run.memory.pause.cancelledSince().isPresent()) {
      run.memory.pause.closeQuestion();
      if (!run.memory.isEnding() || run.memory.isUnwinding()) {
        attempts.lifted();
      }
    }
  }

  /**
   * Has a starter begin or end the signed pause, one call at a time so that they keep their order.
   */
  public void sendPause() {
    boolean wanted = run.memory.pause.cancelledSince().isPresent();
    if (run.memory.pause.isSent() != wanted && !run.memory.pending.has(Purpose.PAUSE_CANCELLED)) {
      run.memory.pause.send();
      run.call(
          StepTree.ROOT,
          ServiceCall.PAUSE_CANCELLED,
          "",
          new CancelledRun(run.reference.workflowId(), wanted),
          wanted ? "pauses the cancelled run" : "ends the pause");
    }
  }

  boolean isAnsweredBy(CommandRecord command) {
    return command.step().equals(HeldStep.CANCELLATION)
        && run.memory.pause.cancelledSince().isPresent();
  }

  void check(CommandRecord command) {
    HeldStep asked = shown().orElseThrow();
    if (command.revision() != asked.revision()) {
      throw new RunbookException(
          RunbookError.NOT_HELD,
          Text.of("order.held-again", command.step(), asked.revision(), command.revision()));
    }
    if (!asked.ways().contains(command.wayOn())) {
      throw new RunbookException(
          RunbookError.NOT_HELD,
          Text.of(
              "refused.way",
              command.step(),
              command.wayOn().word(),
              String.join(", ", asked.wayWords())));
    }
  }

  /** The question, as a hold. */
  public Optional<HeldStep> shown() {
    Text why = Text.of("cancel.asks");
    return run.memory
        .pause
        .cancelledSince()
        .map(since ->
            new HeldStep(
                HeldStep.CANCELLATION,
                run.memory.pause.cancellations(),
                why,
                RunbookError.PAUSED.id(),
                false,
                !run.memory.isEnding()
                    ? List.of(WayOn.RETRY, WayOn.UNDO, WayOn.ABORT)
                    : List.of(WayOn.RETRY, WayOn.ABORT),
                since,
                "",
                new TreeMap<>(),
                List.of(),
                List.of(),
                false));
  }
}
