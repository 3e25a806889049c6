package dev.tasuki.testrunner;

import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.testrunner.result.CaseLog;
import dev.tasuki.testrunner.simulation.SimulatedClock;
import dev.tasuki.testrunner.simulation.SimulatedRun;
import dev.tasuki.testrunner.simulation.Simulation;
import dev.tasuki.testrunner.simulation.Surroundings;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.time.LoadAwareDeadline;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.SignatureCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Executes one case in a {@link Simulation}. */
final class SimulatedEngine implements CaseEngine {
  /** The timeout in real time. A case normally takes some milliseconds. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final int TASKS_BETWEEN_CHECKS = 256;

  /** A held run that reads its premise every hour always has a next timer. */
  private static final Duration LONGEST_RUN = Duration.ofDays(3650);

  private final SimulatedClock clock;

  /** What to call for each responder who has not acted when the case ends. */
  private final List<Runnable> waiting = new ArrayList<>();

  private Optional<Simulation> simulation = Optional.empty();
  private boolean over;

  /** The records of a case never leave its thread, so nobody signs them. */
  private static final class Unsigned implements SignatureCheck {
    @Override
    public <T extends Record> T verified(Signed<T> signed) {
      return signed.body();
    }

    @Override
    public <T extends Record> Text recorded(Signed<T> signed) {
      return Text.EMPTY;
    }
  }

  SimulatedEngine(Instant begins) {
    clock = new SimulatedClock(begins);
  }

  @Override
  public Optional<RunView> run(
      StartRecord start, PinnedRunbook runbook, Surroundings around, CaseLog log) {
    Simulation runs = new Simulation(clock, around, new Unsigned());
    simulation = Optional.of(runs);
    SimulatedRun run;
    try {
      run =
          runs.start(
              new RunInput(Signed.unsigned(start), runbook, false, Optional.empty()), _ -> stop());
    } catch (RunbookException e) {
      log.failure(Text.of("test.not-begun", e.text()));
      return Optional.empty();
    }
    try {
      runToEnd(log);
    } catch (RuntimeException e) {
      // On Temporal, this would fail the workflow task again and again.
      log.failure(Text.of("test.broke-off", CauseText.message(e)));
    }
    waiting.forEach(Runnable::run);
    return Optional.of(run.view());
  }

  private void runToEnd(CaseLog log) {
    LoadAwareDeadline deadline = LoadAwareDeadline.after(PATIENCE);
    Instant latest = clock.instant().plus(LONGEST_RUN);
    for (long tasks = 1; !over; tasks++) {
      if (tasks % TASKS_BETWEEN_CHECKS == 0 && deadline.hasPassed()) {
        log.failure(Text.of("test.timed-out", PATIENCE.toSeconds()));
        return;
      }
      if (clock.instant().isAfter(latest) || !clock.runNext()) {
        log.failure(Text.of("test.never-ends"));
        return;
      }
    }
  }

  @Override
  public void after(Duration delay, Runnable act, Runnable tooLate) {
    waiting.add(tooLate);
    clock.after(
        delay.plus(SimulatedClock.LATENCY),
        () -> {
          waiting.remove(tooLate);
          act.run();
        });
  }

  @Override
  public void decide(DecisionRecord decision) {
    open(decision.workflowId()).decide(Signed.unsigned(decision));
  }

  @Override
  public void command(CommandRecord command) {
    open(command.workflowId()).command(Signed.unsigned(command));
  }

  @Override
  public void answer(AnswerRecord answer) {
    open(answer.workflowId()).answer(Signed.unsigned(answer));
  }

  @Override
  public void turn(SwitchRecord order) {
    open(order.name()).signal(run -> run.switched(Signed.unsigned(order)));
  }

  private SimulatedRun open(String id) {
    return simulation
        .filter(_ -> !over)
        .flatMap(runs -> runs.findOpen(id))
        .orElseThrow(RunHasEnded::new);
  }

  @Override
  public void stop() {
    over = true;
  }
}
