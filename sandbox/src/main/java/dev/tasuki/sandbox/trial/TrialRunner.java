package dev.tasuki.sandbox.trial;

import dev.tasuki.pinned.PinnedRunbook;
import dev.tasuki.trial.TrialCase;
import dev.tasuki.workflow.RunbookWorkflow;
import io.temporal.common.WorkflowExecutionHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Plays cases, one after the other, and replays what they left in the history. */
final class TrialRunner implements AutoCloseable {
  private static final int MOST_ATTEMPTS = 20;

  private @Nullable Replays replays;
  private int replayed;
  private final int casesOnOneServer;
  private @Nullable TrialServer trialServer;
  private int casesOnThisServer;

  /** Each case has its own server, so that no lock and no time of one case reaches another. */
  TrialRunner() {
    this(1);
  }

  /** For cases of different runbooks to which it does not matter when they begin. */
  TrialRunner(int casesOnOneServer) {
    this.casesOnOneServer = casesOnOneServer;
    RunbookWorkflow.warmUp();
  }

  CaseResult play(PinnedRunbook runbook, TrialCase trial) {
    if (trial.alert().isPresent()) {
      long begin = System.nanoTime();
      List<Finding> findings =
          CaseComparison.of(trial, AskedTriggers.of(runbook, trial, trial.alert().get()));
      return new CaseResult(
          trial, Optional.empty(), findings, Duration.ofNanos(System.nanoTime() - begin));
    }
    long begin = System.nanoTime();
    PinnedRunbook played = PlayedGuards.in(runbook, trial);
    TrialRun.Left left = run(played, trial);
    List<String> troubles = new ArrayList<>();
    boolean ended = left.view().filter(view -> view.state().ended()).isPresent();
    if (ended) {
      for (WorkflowExecutionHistory history : left.histories()) {
        replayed++;
        Optional<String> wrong = replays(trial).wrong(history);
        wrong.ifPresent(troubles::add);
      }
    }
    Observed seen = new Observation(played).of(left, troubles);
    return new CaseResult(
        trial,
        seen.view(),
        CaseComparison.of(trial, seen),
        Duration.ofNanos(System.nanoTime() - begin));
  }

  /** A run that its server broke says nothing of the runbook, and is played again. */
  private TrialRun.Left run(PinnedRunbook runbook, TrialCase trial) {
    for (int attempt = 1; ; attempt++) {
      TrialRun.Left left = runOnce(runbook, trial);
      if (!left.ledger().stoodStill()) {
        return left;
      }
      if (attempt == MOST_ATTEMPTS) {
        left.ledger().trouble("the test server broke the run %d times".formatted(attempt));
        return left;
      }
    }
  }

  private TrialRun.Left runOnce(PinnedRunbook runbook, TrialCase trial) {
    if (trialServer == null) {
      trialServer = new TrialServer(trial.begins());
    }
    boolean clean = false;
    try {
      TrialRun.Left left = new TrialRun(runbook, trial).run(trialServer);
      // What went wrong may have left its locks and its clock behind.
      clean = !left.ledger().stoodStill() && left.ledger().troubles().isEmpty();
      return left;
    } finally {
      casesOnThisServer++;
      if (!clean || casesOnThisServer == casesOnOneServer) {
        stopServer();
      }
    }
  }

  private void stopServer() {
    if (trialServer != null) {
      trialServer.close();
      trialServer = null;
      casesOnThisServer = 0;
    }
  }

  /** How many histories were replayed so far. */
  int replayed() {
    return replayed;
  }

  private Replays replays(TrialCase trial) {
    if (replays == null) {
      replays = new Replays(TrialServer.server(trial.begins(), List.of()));
    }
    return replays;
  }

  @Override
  public void close() {
    stopServer();
    if (replays != null) {
      replays.close();
    }
  }
}
