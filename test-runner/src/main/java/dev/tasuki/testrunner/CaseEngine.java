package dev.tasuki.testrunner;

import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.testrunner.result.CaseLog;
import dev.tasuki.testrunner.simulation.Surroundings;
import java.time.Duration;
import java.util.Optional;

/** Executes the run of one case and its children. */
interface CaseEngine {
  /** The run that a responder has turned to is over. */
  final class RunHasEnded extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /**
   * Returns when the run has ended or was stopped. If it cannot end, the log says why.
   *
   * @return the last view of the run; empty if it could not begin
   */
  Optional<RunView> run(StartRecord start, PinnedRunbook runbook, Surroundings around, CaseLog log);

  /** Lets a responder act after a delay, or calls {@code tooLate} if the case ends first. */
  void after(Duration delay, Runnable act, Runnable tooLate);

  /** Throws {@link RunHasEnded}, or an {@code ApplicationFailure} if the run refuses. */
  void decide(DecisionRecord decision);

  /** Throws as {@link #decide} does. */
  void command(CommandRecord command);

  /** Throws as {@link #decide} does. */
  void answer(AnswerRecord answer);

  /** Pauses or resumes a run. */
  void turn(SwitchRecord order);

  /** Ends the run at once, since the case has failed. */
  void stop();
}
