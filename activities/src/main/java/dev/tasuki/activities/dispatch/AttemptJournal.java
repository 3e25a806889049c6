package dev.tasuki.activities.dispatch;

import dev.tasuki.activity.Attempt;
import dev.tasuki.attempt.ActionAnswer;
import dev.tasuki.attempt.ProbeAnswer;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.journal.AttemptEntries;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.message.Text;
import io.temporal.activity.ActivityInfo;
import io.temporal.failure.ApplicationFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Writes a change's intent before the handler acts, and its outcome before Temporal hears of it.
 */
final class AttemptJournal {
  private final Journal journal;
  private final AttemptEntries entries;
  private final Attempt attempt;
  private final long deadlineNanos;
  private boolean outcomeDue;

  AttemptJournal(
      Journal journal, ActionContract<?, ?> contract, Attempt attempt, ActivityInfo info) {
    this.journal = journal;
    this.attempt = attempt;
    this.deadlineNanos = System.nanoTime() + info.getStartToCloseTimeout().toNanos();
    this.entries =
        new AttemptEntries(
            contract.name(),
            attempt.call(),
            DeclaredAction.ofTeam(contract).map(DeclaredAction::implementation));
  }

  /** Throws unless the handler may act. */
  void intend() {
    if (!journal.appendFirst(
        entries.intent(attempt.proven().requester(), attempt.proven().approvers()))) {
      throw new RunbookException(RunbookError.OUTCOME_UNKNOWN, Text.of("journal.begun"));
    }
    outcomeDue = true;
  }

  ProbeAnswer probed(ProbeAnswer answer) {
    var _ = stored(entries.probe(answer));
    return answer;
  }

  void answered(ActionAnswer answer) {
    if (outcomeDue && !stored(entries.outcome(answer))) {
      throw new RunbookException(RunbookError.OUTCOME_UNKNOWN, Text.of("journal.outcome-late"));
    }
  }

  /** Writes the outcome of a change that an earlier activity has started. */
  void followed(ExecutionReport report) {
    Optional<JournalEntry> outcome = entries.outcome(report);
    if (outcome.isPresent() && !stored(outcome.get())) {
      throw new RunbookException(RunbookError.OUTCOME_UNKNOWN, Text.of("journal.outcome-late"));
    }
  }

  ApplicationFailure failed(ApplicationFailure failure) {
    if (outcomeDue) {
      var _ = stored(entries.outcome(failure.getDetails().get(0, FailureDetails.class)));
    }
    return failure;
  }

  /** Waits until the attempt's deadline. After that, the entry remains in the spool. */
  private boolean stored(JournalEntry entry) {
    outcomeDue = false;
    CompletableFuture<Void> stored = journal.report(entry);
    try {
      stored.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }
}
